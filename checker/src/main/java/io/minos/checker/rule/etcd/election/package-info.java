/** The checks of etcd's election and lock services. */
@NullMarked
package io.minos.checker.rule.etcd.election;

import org.jspecify.annotations.NullMarked;

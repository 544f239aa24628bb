/** The checks of etcd's membership, alarms and hashes. */
@NullMarked
package io.minos.checker.rule.etcd.admin;

import org.jspecify.annotations.NullMarked;

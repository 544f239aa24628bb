/** The workloads and checks for stores that speak etcd's API. */
@NullMarked
package io.minos.checker.rule.etcd;

import org.jspecify.annotations.NullMarked;

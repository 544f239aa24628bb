/** Checks the watches in the reports of etcd's robustness tests. */
@NullMarked
package io.minos.checker.internal.etcd.watch;

import org.jspecify.annotations.NullMarked;

/** Reads the reports of etcd's robustness tests. */
@NullMarked
package io.minos.checker.history.imported.etcd;

import org.jspecify.annotations.NullMarked;

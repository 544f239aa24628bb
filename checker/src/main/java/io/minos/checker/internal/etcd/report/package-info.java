/** Reads the reports of etcd's robustness tests. */
@NullMarked
package io.minos.checker.internal.etcd.report;

import org.jspecify.annotations.NullMarked;

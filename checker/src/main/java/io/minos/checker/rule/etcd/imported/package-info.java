/** Judges another tool's history of etcd, such as a report of etcd's robustness tests, by the search for a certificate. */
@NullMarked
package io.minos.checker.rule.etcd.imported;

import org.jspecify.annotations.NullMarked;

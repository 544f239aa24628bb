/** The workload {@code predicate}: inserts of rows, and selects by a condition. */
@NullMarked
package io.minos.checker.rule.predicate;

import org.jspecify.annotations.NullMarked;

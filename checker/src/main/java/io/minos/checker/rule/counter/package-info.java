/** The workload {@code counter}, and the checkers of counters in Jepsen's histories. */
@NullMarked
package io.minos.checker.rule.counter;

import org.jspecify.annotations.NullMarked;

/** The workload {@code counter}, and the checkers of counters in Jepsen's histories. */
@NullMarked
package io.minos.checker.internal.workload.counter;

import org.jspecify.annotations.NullMarked;

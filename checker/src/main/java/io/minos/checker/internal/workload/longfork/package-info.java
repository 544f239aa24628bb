/** The workload {@code long-fork}, and its checker for Jepsen's histories. */
@NullMarked
package io.minos.checker.internal.workload.longfork;

import org.jspecify.annotations.NullMarked;

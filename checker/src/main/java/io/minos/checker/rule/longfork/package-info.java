/** The workload {@code long-fork}, and its checker for Jepsen's histories. */
@NullMarked
package io.minos.checker.rule.longfork;

import org.jspecify.annotations.NullMarked;

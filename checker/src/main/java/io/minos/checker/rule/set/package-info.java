/** The workload {@code set}. */
@NullMarked
package io.minos.checker.rule.set;

import org.jspecify.annotations.NullMarked;

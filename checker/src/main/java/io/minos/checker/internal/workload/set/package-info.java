/** The workload {@code set}. */
@NullMarked
package io.minos.checker.internal.workload.set;

import org.jspecify.annotations.NullMarked;

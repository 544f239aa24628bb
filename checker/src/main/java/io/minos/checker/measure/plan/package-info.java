/** Compares what a run planned with what happened in it. */
@NullMarked
package io.minos.checker.measure.plan;

import org.jspecify.annotations.NullMarked;

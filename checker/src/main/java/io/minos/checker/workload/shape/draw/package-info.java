/** Draws the shapes of requests. */
@NullMarked
package io.minos.checker.workload.shape.draw;

import org.jspecify.annotations.NullMarked;

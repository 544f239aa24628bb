/** Draws the shapes of requests. */
@NullMarked
package io.minos.checker.internal.shape.draw;

import org.jspecify.annotations.NullMarked;

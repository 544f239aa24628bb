/** Draws a scenario for real processes from a seed, within what the store supports and guarantees. */
@NullMarked
package io.minos.scenarios.hunt.draw;

import org.jspecify.annotations.NullMarked;

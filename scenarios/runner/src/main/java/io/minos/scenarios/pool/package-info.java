/** Performs several runs side by side, for series, campaigns, hunts, sweeps and shrinks. */
@NullMarked
package io.minos.scenarios.pool;

import org.jspecify.annotations.NullMarked;

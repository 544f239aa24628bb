/** Measures how fast the isolation levels are decided, on the histories of simulated stores. */
@NullMarked
package io.minos.scenarios.bench.internal;

import org.jspecify.annotations.NullMarked;

/**
 * Runs many simulations: searches a range of seeds in parallel, shrinks a failure, and writes it as a run directory.
 * Time, threads and files are here, so that {@code io.minos.scenarios.sim} has none.
 */
@NullMarked
package io.minos.scenarios.sim.search;

import org.jspecify.annotations.NullMarked;

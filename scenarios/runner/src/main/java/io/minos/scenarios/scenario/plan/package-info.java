/** Compares what a scenario needs with what a store and a place offer, before anything starts. */
@NullMarked
package io.minos.scenarios.scenario.plan;

import org.jspecify.annotations.NullMarked;

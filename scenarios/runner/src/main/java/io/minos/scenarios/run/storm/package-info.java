/**
 * Decides what a storm does. The package is pure: {@link io.minos.scenarios.run.storm.StormSchedule} maps
 * a state and the signs of one time to the next state and steps, and all randomness comes from a seed in the state.
 */
@NullMarked
package io.minos.scenarios.run.storm;

import org.jspecify.annotations.NullMarked;

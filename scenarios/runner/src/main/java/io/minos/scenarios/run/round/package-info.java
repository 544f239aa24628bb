/** Rounds: a storm or an episode, a calm, and a comparison of all nodes. */
@NullMarked
package io.minos.scenarios.run.round;

import org.jspecify.annotations.NullMarked;

/** Turns the faults of a failing run into the steps of an episode, and edits those steps. It starts nothing. */
@NullMarked
package io.minos.scenarios.shrink.episode;

import org.jspecify.annotations.NullMarked;

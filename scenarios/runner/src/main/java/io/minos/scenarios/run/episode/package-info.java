/** Plays the episodes of a scenario while the load runs. */
@NullMarked
package io.minos.scenarios.run.episode;

import org.jspecify.annotations.NullMarked;

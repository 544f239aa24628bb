/** Turns a Compose file into a project that belongs to one run, and talks to the container engine. */
@NullMarked
package io.minos.scenarios.scenario.compose;

import org.jspecify.annotations.NullMarked;

/** Loads the user's own stores, workloads and drivers. */
@NullMarked
package io.minos.scenarios.scenario.plugin;

import org.jspecify.annotations.NullMarked;

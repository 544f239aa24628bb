/** Decides which shapes a run sends, and gives them to the requests of its workloads. */
@NullMarked
package io.minos.scenarios.scenario.shape;

import org.jspecify.annotations.NullMarked;

/** Maelstrom programs as a cluster and a load for the runner. */
@NullMarked
package io.minos.scenarios.run.maelstrom.cluster;

import org.jspecify.annotations.NullMarked;

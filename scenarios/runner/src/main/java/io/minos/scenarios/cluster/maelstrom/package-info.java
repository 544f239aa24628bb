/** A network in memory between programs that speak Maelstrom's protocol, their clients, and the services that they may ask. */
@NullMarked
package io.minos.scenarios.cluster.maelstrom;

import org.jspecify.annotations.NullMarked;

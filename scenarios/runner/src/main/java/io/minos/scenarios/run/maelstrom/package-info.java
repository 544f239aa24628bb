/** A run of programs that speak Maelstrom's protocol: nodes, clients, partitions, and what is recorded of them. */
@NullMarked
package io.minos.scenarios.run.maelstrom;

import org.jspecify.annotations.NullMarked;

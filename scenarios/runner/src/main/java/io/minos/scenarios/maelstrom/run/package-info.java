/** A run of programs that speak Maelstrom's protocol: nodes, clients, partitions, and what is recorded of them. */
@NullMarked
package io.minos.scenarios.maelstrom.run;

import org.jspecify.annotations.NullMarked;

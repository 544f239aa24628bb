/** The commands for programs that speak Maelstrom's protocol. */
@NullMarked
package io.minos.scenarios.cli.maelstrom;

import org.jspecify.annotations.NullMarked;

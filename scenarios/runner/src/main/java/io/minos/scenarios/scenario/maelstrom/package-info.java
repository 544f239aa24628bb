/**
 * Maelstrom's protocol, as its {@code doc/protocol.md} and {@code resources/errors.edn} have it: messages, errors, and programs that speak it
 * on their standard input and output. What is said with it is up to others.
 */
@NullMarked
package io.minos.scenarios.scenario.maelstrom;

import org.jspecify.annotations.NullMarked;

/**
 * A store of any kind, in any language: its nodes are started by commands of a scenario file, and asked through adapters, programs that speak
 * Maelstrom's protocol with Minos and the store's own with a node.
 */
@NullMarked
package io.minos.scenarios.cluster.program;

import org.jspecify.annotations.NullMarked;

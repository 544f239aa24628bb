/** Faults of the links between nodes, and between clients and nodes. */
@NullMarked
package io.minos.nemesis.network.fault;

import org.jspecify.annotations.NullMarked;

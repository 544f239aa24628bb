/** Faults that skew a node's wall clock. */
@NullMarked
package io.minos.nemesis.clock.fault;

import org.jspecify.annotations.NullMarked;

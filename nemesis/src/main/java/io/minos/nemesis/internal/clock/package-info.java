/** Faults that skew a node's wall clock. */
@NullMarked
package io.minos.nemesis.internal.clock;

import org.jspecify.annotations.NullMarked;

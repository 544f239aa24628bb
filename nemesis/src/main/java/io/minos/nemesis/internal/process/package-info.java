/** Faults that kill, pause, throttle, restart or upgrade a node's process. */
@NullMarked
package io.minos.nemesis.internal.process;

import org.jspecify.annotations.NullMarked;

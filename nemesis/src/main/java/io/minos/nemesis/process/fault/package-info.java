/** Faults that kill, pause, throttle, restart or upgrade a node's process. */
@NullMarked
package io.minos.nemesis.process.fault;

import org.jspecify.annotations.NullMarked;

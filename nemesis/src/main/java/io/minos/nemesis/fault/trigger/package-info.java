/** Detects the requests and log lines that trigger a fault. */
@NullMarked
package io.minos.nemesis.fault.trigger;

import org.jspecify.annotations.NullMarked;

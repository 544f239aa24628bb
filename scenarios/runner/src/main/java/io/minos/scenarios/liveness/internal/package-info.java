/** The parts of a run that look for hangs and leaks. */
@NullMarked
package io.minos.scenarios.liveness.internal;

import org.jspecify.annotations.NullMarked;

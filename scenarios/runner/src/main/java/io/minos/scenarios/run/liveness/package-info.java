/** The parts of a run that look for hangs and leaks. */
@NullMarked
package io.minos.scenarios.run.liveness;

import org.jspecify.annotations.NullMarked;

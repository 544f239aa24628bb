/** Injects and heals faults at their triggers. It takes all time from a clock, and all else from events. */
@NullMarked
package io.minos.scenarios.run.schedule;

import org.jspecify.annotations.NullMarked;

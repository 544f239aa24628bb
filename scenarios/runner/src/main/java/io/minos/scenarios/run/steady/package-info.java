/** Keeps an experiment from adding its faults to an outage that it did not cause. */
@NullMarked
package io.minos.scenarios.run.steady;

import org.jspecify.annotations.NullMarked;

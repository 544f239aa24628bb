/** Measures open-loop arrivals against a store that does nothing. */
@NullMarked
package io.minos.scenarios.bench.arrivals;

import org.jspecify.annotations.NullMarked;

/** Measures open-loop arrivals against a store that does nothing. */
@NullMarked
package io.minos.scenarios.bench.internal.arrivals;

import org.jspecify.annotations.NullMarked;

/** Measures the time and the memory that Minos itself adds to a test. */
@NullMarked
package io.minos.scenarios.bench.overhead;

import org.jspecify.annotations.NullMarked;

/** Measures how soon the hunt finds planted and published bugs: {@code minos bench detection}. */
@NullMarked
package io.minos.scenarios.bench.detection;

import org.jspecify.annotations.NullMarked;

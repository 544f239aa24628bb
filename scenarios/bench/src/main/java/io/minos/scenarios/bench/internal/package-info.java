/** What several benchmarks share. */
@NullMarked
package io.minos.scenarios.bench.internal;

import org.jspecify.annotations.NullMarked;

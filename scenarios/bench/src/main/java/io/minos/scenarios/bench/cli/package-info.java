/** The benchmarks' commands. */
@NullMarked
package io.minos.scenarios.bench.cli;

import org.jspecify.annotations.NullMarked;

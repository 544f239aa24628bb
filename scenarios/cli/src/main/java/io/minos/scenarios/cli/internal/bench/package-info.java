/** The benchmarks' commands. */
@NullMarked
package io.minos.scenarios.cli.internal.bench;

import org.jspecify.annotations.NullMarked;

/** Reads the parts of a scenario file: its YAML, its parameters, and the URLs of existing clusters. */
@NullMarked
package io.minos.scenarios.scenario.internal;

import org.jspecify.annotations.NullMarked;

/** The simulator's commands. */
@NullMarked
package io.minos.scenarios.cli.internal.sim;

import org.jspecify.annotations.NullMarked;

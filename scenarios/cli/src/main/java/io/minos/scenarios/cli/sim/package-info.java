/** The simulator's commands. */
@NullMarked
package io.minos.scenarios.cli.sim;

import org.jspecify.annotations.NullMarked;

/** What a run prints, and how the process that performs it ends. */
@NullMarked
package io.minos.scenarios.launch.console;

import org.jspecify.annotations.NullMarked;

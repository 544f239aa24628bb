/** What a run prints, and how the process that performs it ends. */
@NullMarked
package io.minos.scenarios.console.internal;

import org.jspecify.annotations.NullMarked;

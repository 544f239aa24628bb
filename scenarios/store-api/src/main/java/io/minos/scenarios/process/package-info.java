/** Processes that are started, and end, with everything that comes of them. */
@NullMarked
package io.minos.scenarios.process;

import org.jspecify.annotations.NullMarked;

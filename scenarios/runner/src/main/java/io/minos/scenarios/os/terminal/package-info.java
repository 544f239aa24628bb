/** Lays out text for a terminal, and keeps control characters out of it. */
@NullMarked
package io.minos.scenarios.os.terminal;

import org.jspecify.annotations.NullMarked;

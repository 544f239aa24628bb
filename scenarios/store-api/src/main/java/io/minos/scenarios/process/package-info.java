/** The end of Minos's own process. */
@NullMarked
package io.minos.scenarios.process;

import org.jspecify.annotations.NullMarked;

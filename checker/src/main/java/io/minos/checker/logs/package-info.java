/** What the nodes' logs say, placed on the history's time axis. Pure. */
@NullMarked
package io.minos.checker.logs;

import org.jspecify.annotations.NullMarked;

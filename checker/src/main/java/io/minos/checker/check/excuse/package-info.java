/** Decides which violations and crashes a fault excuses. */
@NullMarked
package io.minos.checker.check.excuse;

import org.jspecify.annotations.NullMarked;

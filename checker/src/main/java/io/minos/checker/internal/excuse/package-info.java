/** Decides which violations and crashes a fault excuses. */
@NullMarked
package io.minos.checker.internal.excuse;

import org.jspecify.annotations.NullMarked;

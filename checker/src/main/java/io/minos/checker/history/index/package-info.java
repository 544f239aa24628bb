/** The typed fields of a history's faults, node exits and header, and the index that checks read them from. */
@NullMarked
package io.minos.checker.history.index;

import org.jspecify.annotations.NullMarked;

/** Reads the lines of a history, and translates each operation into actions. */
@NullMarked
package io.minos.verifier.history;

import org.jspecify.annotations.NullMarked;

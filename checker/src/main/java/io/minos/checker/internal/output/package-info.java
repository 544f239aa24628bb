/** Writes what Minos leaves behind, without the user's secrets. */
@NullMarked
package io.minos.checker.internal.output;

import org.jspecify.annotations.NullMarked;

/** Writes what Minos leaves behind, without the user's secrets. */
@NullMarked
package io.minos.format.output;

import org.jspecify.annotations.NullMarked;

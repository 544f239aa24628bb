/** The domains of keys, values and numbers, and which parts of them a store accepts. */
@NullMarked
package io.minos.checker.internal.shape;

import org.jspecify.annotations.NullMarked;

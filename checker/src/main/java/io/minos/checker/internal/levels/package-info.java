/** Decides which isolation levels a history satisfies. */
@NullMarked
package io.minos.checker.internal.levels;

import org.jspecify.annotations.NullMarked;

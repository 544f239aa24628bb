/** Decides which isolation levels a history satisfies. */
@NullMarked
package io.minos.checker.judge.levels;

import org.jspecify.annotations.NullMarked;

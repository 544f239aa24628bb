/** Judges the operations of users' workloads by their models and checkers. */
@NullMarked
package io.minos.checker.internal.custom;

import org.jspecify.annotations.NullMarked;

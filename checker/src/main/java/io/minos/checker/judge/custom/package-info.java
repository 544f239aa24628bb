/** Judges the operations of users' workloads by their models and checkers. */
@NullMarked
package io.minos.checker.judge.custom;

import org.jspecify.annotations.NullMarked;

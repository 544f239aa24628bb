/** Promises that are judged of histories in Jepsen's terms and are those of no sequential object: one class each. */
@NullMarked
package io.minos.checker.rule.invariant;

import org.jspecify.annotations.NullMarked;

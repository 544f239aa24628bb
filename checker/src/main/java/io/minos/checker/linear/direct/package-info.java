/** Decides the linearizability of objects and transactions with distinct values, without trying every order. */
@NullMarked
package io.minos.checker.linear.direct;

import org.jspecify.annotations.NullMarked;

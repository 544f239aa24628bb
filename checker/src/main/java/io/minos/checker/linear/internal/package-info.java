/** Decides the linearizability of objects and transactions with distinct values, without trying every order. */
@NullMarked
package io.minos.checker.linear.internal;

import org.jspecify.annotations.NullMarked;

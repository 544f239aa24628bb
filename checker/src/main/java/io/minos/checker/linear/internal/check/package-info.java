/** The checks of linearizability. */
@NullMarked
package io.minos.checker.linear.internal.check;

import org.jspecify.annotations.NullMarked;

/** The checks of linearizability. */
@NullMarked
package io.minos.checker.internal.linear;

import org.jspecify.annotations.NullMarked;

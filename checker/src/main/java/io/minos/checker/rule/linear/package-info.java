/** The checks of linearizability. */
@NullMarked
package io.minos.checker.rule.linear;

import org.jspecify.annotations.NullMarked;

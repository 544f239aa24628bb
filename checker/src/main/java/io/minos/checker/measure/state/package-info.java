/** The states that the nodes of a run reached, and what happened to them there. No verdict depends on these. */
@NullMarked
package io.minos.checker.measure.state;

import org.jspecify.annotations.NullMarked;

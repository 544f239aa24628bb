/** The checks that a run tested enough for a pass to count. */
@NullMarked
package io.minos.checker.measure.evidence;

import org.jspecify.annotations.NullMarked;

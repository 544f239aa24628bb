/** The checks of availability and recovery. */
@NullMarked
package io.minos.checker.measure.liveness;

import org.jspecify.annotations.NullMarked;

/** The checks of availability and recovery. */
@NullMarked
package io.minos.checker.internal.liveness;

import org.jspecify.annotations.NullMarked;

/** Finds which faults can have caused the damage of a violation, and how far the damage goes. */
@NullMarked
package io.minos.checker.check.origin;

import org.jspecify.annotations.NullMarked;

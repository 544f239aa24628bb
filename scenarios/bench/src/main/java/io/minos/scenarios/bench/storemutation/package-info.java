/** Tests the questions that Minos asks: it mutates the plain store, and expects INVALID for each mutant. */
@NullMarked
package io.minos.scenarios.bench.storemutation;

import org.jspecify.annotations.NullMarked;

/** The checks of the assertions that programs make through Antithesis's SDK, and of test commands. */
@NullMarked
package io.minos.checker.measure.assertion;

import org.jspecify.annotations.NullMarked;

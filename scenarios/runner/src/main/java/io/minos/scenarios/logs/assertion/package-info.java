/** Copies the assertions that programs make through Antithesis's SDK into the history. */
@NullMarked
package io.minos.scenarios.logs.assertion;

import org.jspecify.annotations.NullMarked;

/** Copies the assertions that programs make through Antithesis's SDK into the history. */
@NullMarked
package io.minos.scenarios.assertion.internal;

import org.jspecify.annotations.NullMarked;

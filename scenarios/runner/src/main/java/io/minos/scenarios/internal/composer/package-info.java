/** Runs test commands by the rules of Antithesis's test composer. */
@NullMarked
package io.minos.scenarios.internal.composer;

import org.jspecify.annotations.NullMarked;

/** Runs test commands by the rules of Antithesis's test composer. */
@NullMarked
package io.minos.scenarios.run.composer;

import org.jspecify.annotations.NullMarked;

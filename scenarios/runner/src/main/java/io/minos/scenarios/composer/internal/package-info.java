/** Runs test commands by the rules of Antithesis's test composer. */
@NullMarked
package io.minos.scenarios.composer.internal;

import org.jspecify.annotations.NullMarked;

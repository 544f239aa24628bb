/** Minos's own requests after the heal: the probes of the recovery, and the final reads. */
@NullMarked
package io.minos.scenarios.run.recovery;

import org.jspecify.annotations.NullMarked;

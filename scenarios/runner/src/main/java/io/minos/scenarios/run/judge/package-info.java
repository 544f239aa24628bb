/** Judges a run beyond the checker: before its history has ended, and by the second opinion of Knossos. */
@NullMarked
package io.minos.scenarios.run.judge;

import org.jspecify.annotations.NullMarked;

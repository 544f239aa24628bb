/** Shrinks a failing run on real processes, measures its repeat rate, and drafts a bug report. */
@NullMarked
package io.minos.scenarios.shrink;

import org.jspecify.annotations.NullMarked;

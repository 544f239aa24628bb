/** The files for CI of a command that makes or checks several runs. */
@NullMarked
package io.minos.reports.summary;

import org.jspecify.annotations.NullMarked;

/** What the gate and the runner both know about the files of a build. */
@NullMarked
package io.minos.reports.runs.internal;

import org.jspecify.annotations.NullMarked;

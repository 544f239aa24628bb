/** The episodes in the report of a run. */
@NullMarked
package io.minos.reports.episode;

import org.jspecify.annotations.NullMarked;

/** Gives each bug one identity, and tells new findings from those that a profile or a team's baseline knows. */
@NullMarked
package io.minos.reports.finding;

import org.jspecify.annotations.NullMarked;

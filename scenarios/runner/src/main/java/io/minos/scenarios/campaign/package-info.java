/** Campaigns: many runs of real processes, planned by a suite, in parts on several machines, and joined again. */
@NullMarked
package io.minos.scenarios.campaign;

import org.jspecify.annotations.NullMarked;

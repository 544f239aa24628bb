/** Hunts: campaigns of drawn runs, with their findings, their coverage and their page. */
@NullMarked
package io.minos.scenarios.hunt;

import org.jspecify.annotations.NullMarked;

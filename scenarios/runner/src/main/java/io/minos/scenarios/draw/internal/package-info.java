/** The conditions that a hunt combines: which of them a scenario plans to meet, and which a history shows to have met. */
@NullMarked
package io.minos.scenarios.draw.internal;

import org.jspecify.annotations.NullMarked;

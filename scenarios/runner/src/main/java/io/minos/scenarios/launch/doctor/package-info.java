/** Tries once each thing that a run needs of a store, and says what works and what to change. */
@NullMarked
package io.minos.scenarios.launch.doctor;

import org.jspecify.annotations.NullMarked;

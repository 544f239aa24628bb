/** The file in which a team lists the findings that it has accepted. */
@NullMarked
package io.minos.scenarios.gate.baseline;

import org.jspecify.annotations.NullMarked;

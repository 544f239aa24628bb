/** The file in which a team lists the findings that it has accepted. */
@NullMarked
package io.minos.scenarios.baseline.internal;

import org.jspecify.annotations.NullMarked;

/** Documented bugs of real stores, and what they look like to a check. Pure. */
@NullMarked
package io.minos.checker.finding.known;

import org.jspecify.annotations.NullMarked;

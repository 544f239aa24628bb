/** The one list of checks, and the choice from it: before a run, during it and after it. */
@NullMarked
package io.minos.checker.registry;

import org.jspecify.annotations.NullMarked;

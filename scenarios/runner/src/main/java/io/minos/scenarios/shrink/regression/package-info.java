/** Turns a shrunk finding into a scenario for the user's repository. */
@NullMarked
package io.minos.scenarios.shrink.regression;

import org.jspecify.annotations.NullMarked;

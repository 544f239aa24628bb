/** The sections of a scenario file that depend on no other, such as its episodes and its parameters. */
@NullMarked
package io.minos.scenarios.scenario.section;

import org.jspecify.annotations.NullMarked;

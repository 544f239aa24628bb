/** The commands that run scenarios on real processes, or continue with such runs. */
@NullMarked
package io.minos.scenarios.cli.run;

import org.jspecify.annotations.NullMarked;

/** The command that checks histories of any origin. */
@NullMarked
package io.minos.scenarios.cli.check;

import org.jspecify.annotations.NullMarked;

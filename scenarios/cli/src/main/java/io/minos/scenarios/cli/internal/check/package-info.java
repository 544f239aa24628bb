/** The command that checks histories of any origin. */
@NullMarked
package io.minos.scenarios.cli.internal.check;

import org.jspecify.annotations.NullMarked;

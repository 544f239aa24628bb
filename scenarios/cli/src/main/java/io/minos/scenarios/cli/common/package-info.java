/** What all commands share. */
@NullMarked
package io.minos.scenarios.cli.common;

import org.jspecify.annotations.NullMarked;

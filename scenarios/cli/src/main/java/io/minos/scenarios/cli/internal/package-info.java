/** What all commands share. */
@NullMarked
package io.minos.scenarios.cli.internal;

import org.jspecify.annotations.NullMarked;

/** The commands that list what Minos offers, and help to set up a store. */
@NullMarked
package io.minos.scenarios.cli.internal.setup;

import org.jspecify.annotations.NullMarked;

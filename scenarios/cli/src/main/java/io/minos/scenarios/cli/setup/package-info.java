/** The commands that list what Minos offers, and help to set up a store. */
@NullMarked
package io.minos.scenarios.cli.setup;

import org.jspecify.annotations.NullMarked;

/** Runs scenarios and hunts from a Java program. */
@NullMarked
package io.minos.scenarios;

import org.jspecify.annotations.NullMarked;

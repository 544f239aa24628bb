/** The threads that Minos starts in its own JVM. */
@NullMarked
package io.minos.scenarios.process.internal;

import org.jspecify.annotations.NullMarked;

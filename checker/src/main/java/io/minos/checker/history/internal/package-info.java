/** What the reader of histories needs from the packages above it. */
@NullMarked
package io.minos.checker.history.internal;

import org.jspecify.annotations.NullMarked;

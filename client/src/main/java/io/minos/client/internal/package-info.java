/** Stores that wrap another one. */
@NullMarked
package io.minos.client.internal;

import org.jspecify.annotations.NullMarked;

/** Existing clusters of any store. */
@NullMarked
package io.minos.scenarios.attach.internal;

import org.jspecify.annotations.NullMarked;

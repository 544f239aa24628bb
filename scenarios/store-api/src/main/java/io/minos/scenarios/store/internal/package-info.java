/** The sections of a store's profile that only a run needs. */
@NullMarked
package io.minos.scenarios.store.internal;

import org.jspecify.annotations.NullMarked;

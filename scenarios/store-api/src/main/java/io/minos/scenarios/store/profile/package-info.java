/** The sections of a store's profile that only a run needs. */
@NullMarked
package io.minos.scenarios.store.profile;

import org.jspecify.annotations.NullMarked;

/** Redis, with a Sentinel beside each server that replaces a master that is lost. */
@NullMarked
package io.minos.scenarios.store.redis;

import org.jspecify.annotations.NullMarked;

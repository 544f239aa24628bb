/**
 * The port between Minos and the stores that it judges. Each store has a package of its own below, or a jar of its own anywhere; nothing
 * else knows what is particular to it.
 *
 * @see io.minos.scenarios.store.StoreKind where to begin
 */
@NullMarked
package io.minos.scenarios.store;

import org.jspecify.annotations.NullMarked;

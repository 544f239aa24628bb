/** The key-value store of NATS JetStream, through jnats. */
@NullMarked
package io.minos.scenarios.store.nats;

import org.jspecify.annotations.NullMarked;

/** ZooKeeper, by its own client. */
@NullMarked
package io.minos.scenarios.store.zookeeper;

import org.jspecify.annotations.NullMarked;

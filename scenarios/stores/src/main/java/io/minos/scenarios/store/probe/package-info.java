/** Finds out which part of etcd's API a store supports. */
@NullMarked
package io.minos.scenarios.store.probe;

import org.jspecify.annotations.NullMarked;

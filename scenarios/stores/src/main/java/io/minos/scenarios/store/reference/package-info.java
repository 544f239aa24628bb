/** Minos's own node. It takes etcd's flags and speaks etcd's API, and its logs on disk can be read. */
@NullMarked
package io.minos.scenarios.store.reference;

import org.jspecify.annotations.NullMarked;

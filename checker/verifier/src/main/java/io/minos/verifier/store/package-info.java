/** One sequential store with keys, revisions, leases and compactions, written from the documentation of etcd. */
@NullMarked
package io.minos.verifier.store;

import org.jspecify.annotations.NullMarked;

/** Kubernetes' API servers in front of a store with etcd's API, through the Fabric8 client. */
@NullMarked
package io.minos.scenarios.store.kubernetes;

import org.jspecify.annotations.NullMarked;

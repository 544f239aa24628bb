/** etcd, from 3.4 on, and what all stores share that take its flags and speak its API. */
@NullMarked
package io.minos.scenarios.store.etcd;

import org.jspecify.annotations.NullMarked;

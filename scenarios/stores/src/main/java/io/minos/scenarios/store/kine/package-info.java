/** kine, which serves the part of etcd's API that Kubernetes needs from a SQL database. */
@NullMarked
package io.minos.scenarios.store.kine;

import org.jspecify.annotations.NullMarked;

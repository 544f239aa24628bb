/** The workloads whose requests are messages of etcd's API. */
@NullMarked
package io.minos.scenarios.internal.etcd;

import org.jspecify.annotations.NullMarked;

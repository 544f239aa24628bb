/** The workloads whose requests are messages of etcd's API. */
@NullMarked
package io.minos.scenarios.etcd.internal;

import org.jspecify.annotations.NullMarked;

/** The workloads {@code api} and {@code auth}, which draw any request that etcd's schema allows. Pure. */
@NullMarked
package io.minos.scenarios.scenario.etcd.api;

import org.jspecify.annotations.NullMarked;

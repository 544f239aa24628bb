/** The workload {@code maintenance}: what operators and monitors ask during the load. */
@NullMarked
package io.minos.scenarios.scenario.etcd.maintenance;

import org.jspecify.annotations.NullMarked;

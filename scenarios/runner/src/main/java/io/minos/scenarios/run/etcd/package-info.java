/** What a run sends in etcd's API besides its workloads. */
@NullMarked
package io.minos.scenarios.run.etcd;

import org.jspecify.annotations.NullMarked;

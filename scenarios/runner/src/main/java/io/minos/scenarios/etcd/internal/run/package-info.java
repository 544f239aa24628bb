/** What a run sends in etcd's API besides its workloads. */
@NullMarked
package io.minos.scenarios.etcd.internal.run;

import org.jspecify.annotations.NullMarked;

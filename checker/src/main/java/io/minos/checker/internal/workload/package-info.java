/** What several workloads share. Each folder below holds one workload. */
@NullMarked
package io.minos.checker.internal.workload;

import org.jspecify.annotations.NullMarked;

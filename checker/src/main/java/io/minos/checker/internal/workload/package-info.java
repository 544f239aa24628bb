/** The registry of workloads, and what several of them share. Each folder below holds one workload. */
@NullMarked
package io.minos.checker.internal.workload;

import org.jspecify.annotations.NullMarked;

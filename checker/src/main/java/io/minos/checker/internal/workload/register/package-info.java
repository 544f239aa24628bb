/** The workloads of single keys, which the general checks judge. */
@NullMarked
package io.minos.checker.internal.workload.register;

import org.jspecify.annotations.NullMarked;

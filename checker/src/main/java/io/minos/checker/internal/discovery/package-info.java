/** Finds the workloads on the class path. Unlike the checks, it knows threads and class loaders. */
@NullMarked
package io.minos.checker.internal.discovery;

import org.jspecify.annotations.NullMarked;

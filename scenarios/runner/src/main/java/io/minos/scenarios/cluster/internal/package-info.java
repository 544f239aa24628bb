/** Reads the stacks and the resources of running nodes. */
@NullMarked
package io.minos.scenarios.cluster.internal;

import org.jspecify.annotations.NullMarked;

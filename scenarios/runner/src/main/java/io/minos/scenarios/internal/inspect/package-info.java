/** Reads the stacks and the resources of running nodes. */
@NullMarked
package io.minos.scenarios.internal.inspect;

import org.jspecify.annotations.NullMarked;

/** Measures the memory and the processors that clusters take, and says whether a further one fits. */
@NullMarked
package io.minos.scenarios.cluster.capacity;

import org.jspecify.annotations.NullMarked;

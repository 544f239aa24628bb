/** The domains of keys, values and numbers, and which parts of them a store accepts. */
@NullMarked
package io.minos.checker.workload.shape;

import org.jspecify.annotations.NullMarked;

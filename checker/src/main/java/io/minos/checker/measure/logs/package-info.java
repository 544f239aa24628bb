/** The checks of the nodes' logs and of their Raft state. */
@NullMarked
package io.minos.checker.measure.logs;

import org.jspecify.annotations.NullMarked;

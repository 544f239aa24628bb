/** The checks of the nodes' logs and of their Raft state. */
@NullMarked
package io.minos.checker.internal.logs;

import org.jspecify.annotations.NullMarked;

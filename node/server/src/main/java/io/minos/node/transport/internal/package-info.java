/** Shares the time and the memory of a port among its connections. */
@NullMarked
package io.minos.node.transport.internal;

import org.jspecify.annotations.NullMarked;

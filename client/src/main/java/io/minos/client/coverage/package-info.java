/** Counts which RPCs and request fields of etcd's schema the clients of a run send, and under which faults. */
@NullMarked
package io.minos.client.coverage;

import org.jspecify.annotations.NullMarked;

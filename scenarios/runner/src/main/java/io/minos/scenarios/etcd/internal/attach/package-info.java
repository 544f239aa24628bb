/** An existing cluster of etcd, which a run uses as a guest that leaves nothing behind. */
@NullMarked
package io.minos.scenarios.etcd.internal.attach;

import org.jspecify.annotations.NullMarked;

/** An existing cluster of etcd, which a run uses as a guest that leaves nothing behind. */
@NullMarked
package io.minos.scenarios.cluster.attach.etcd;

import org.jspecify.annotations.NullMarked;

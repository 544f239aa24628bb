/** What only a cluster that Minos starts can offer, such as the stacks and the resources of its nodes. */
@NullMarked
package io.minos.scenarios.cluster.internal;

import org.jspecify.annotations.NullMarked;

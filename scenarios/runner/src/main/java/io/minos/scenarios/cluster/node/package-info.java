/** What only a cluster that Minos starts can offer, such as the stacks and the resources of its nodes. */
@NullMarked
package io.minos.scenarios.cluster.node;

import org.jspecify.annotations.NullMarked;

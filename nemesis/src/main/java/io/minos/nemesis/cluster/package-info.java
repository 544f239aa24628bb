/** What a cluster can do for faults, as small interfaces that a place and a store stack independently. */
@NullMarked
package io.minos.nemesis.cluster;

import org.jspecify.annotations.NullMarked;

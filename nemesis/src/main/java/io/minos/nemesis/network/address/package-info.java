/** The fault after which nodes have other IP addresses. */
@NullMarked
package io.minos.nemesis.network.address;

import org.jspecify.annotations.NullMarked;

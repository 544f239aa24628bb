/** What only stores with etcd's API have. */
@NullMarked
package io.minos.scenarios.etcd.internal;

import org.jspecify.annotations.NullMarked;

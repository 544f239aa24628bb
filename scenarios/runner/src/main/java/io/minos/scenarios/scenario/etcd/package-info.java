/** What only stores with etcd's API have. */
@NullMarked
package io.minos.scenarios.scenario.etcd;

import org.jspecify.annotations.NullMarked;

/** Draws any request that etcd's schema allows for a small key space. Pure. */
@NullMarked
package io.minos.scenarios.generator.api;

import org.jspecify.annotations.NullMarked;

/** Divides a long run into segments that share one cluster, and checks them one by one. */
@NullMarked
package io.minos.scenarios.run.segment;

import org.jspecify.annotations.NullMarked;

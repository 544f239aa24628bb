/** The fault that adds requests to the load. */
@NullMarked
package io.minos.nemesis.surge;

import org.jspecify.annotations.NullMarked;

/** The fault that adds requests to the load. */
@NullMarked
package io.minos.nemesis.internal.surge;

import org.jspecify.annotations.NullMarked;

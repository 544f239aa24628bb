/** What stores declare for nodes that run from container images. */
@NullMarked
package io.minos.scenarios.store.image;

import org.jspecify.annotations.NullMarked;

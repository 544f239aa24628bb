/** Keeps a rehearsal away from the cluster for which its scenario was written. */
@NullMarked
package io.minos.scenarios.catalogue.internal;

import org.jspecify.annotations.NullMarked;

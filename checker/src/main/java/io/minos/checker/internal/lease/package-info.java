/** The checks of leases and of the locks that are built on them. */
@NullMarked
package io.minos.checker.internal.lease;

import org.jspecify.annotations.NullMarked;

/** The checks of leases and of the locks that are built on them. */
@NullMarked
package io.minos.checker.rule.lease;

import org.jspecify.annotations.NullMarked;

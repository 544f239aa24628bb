/** Decides an isolation level by searching for an order of commits, reads and lost writes that explains a history. */
@NullMarked
package io.minos.checker.txn.isolation;

import org.jspecify.annotations.NullMarked;

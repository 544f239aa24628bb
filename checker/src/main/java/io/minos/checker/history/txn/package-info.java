/** Transactions as columns of numbers, so that a million of them fit into a small heap. */
@NullMarked
package io.minos.checker.history.txn;

import org.jspecify.annotations.NullMarked;

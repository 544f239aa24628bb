/** The way from the columns of transactions to the checks that need more than their dependencies. */
@NullMarked
package io.minos.checker.txn.internal;

import org.jspecify.annotations.NullMarked;

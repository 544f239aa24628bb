/** The checks of serializability and of weaker isolation levels. */
@NullMarked
package io.minos.checker.txn.internal.check;

import org.jspecify.annotations.NullMarked;

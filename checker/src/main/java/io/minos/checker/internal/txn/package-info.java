/** The checks of serializability and of weaker isolation levels. */
@NullMarked
package io.minos.checker.internal.txn;

import org.jspecify.annotations.NullMarked;

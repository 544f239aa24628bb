/** The checks of serializability and of weaker isolation levels. */
@NullMarked
package io.minos.checker.rule.txn;

import org.jspecify.annotations.NullMarked;

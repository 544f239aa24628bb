/** Decides whether the sums that counters and accounts show can be explained at a level, with or without losses. */
@NullMarked
package io.minos.checker.rule.ledger;

import org.jspecify.annotations.NullMarked;

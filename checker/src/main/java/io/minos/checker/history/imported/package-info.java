/** Readers of others' histories. */
@NullMarked
package io.minos.checker.history.imported;

import org.jspecify.annotations.NullMarked;

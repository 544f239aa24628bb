/** The interface of a check, and the types that users build on. The checks are in {@code internal}. */
@NullMarked
package io.minos.checker.check;

import org.jspecify.annotations.NullMarked;

/** What a check is, the guarantees that it holds a store to, and the facts that several checks need. */
@NullMarked
package io.minos.checker.check;

import org.jspecify.annotations.NullMarked;

/** The check of watch streams. */
@NullMarked
package io.minos.checker.internal.watch;

import org.jspecify.annotations.NullMarked;

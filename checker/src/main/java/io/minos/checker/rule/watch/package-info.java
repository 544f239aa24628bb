/** The check of watch streams. */
@NullMarked
package io.minos.checker.rule.watch;

import org.jspecify.annotations.NullMarked;

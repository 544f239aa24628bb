/** The checks of reads that are not linearizable, and of session guarantees. */
@NullMarked
package io.minos.checker.rule.weak;

import org.jspecify.annotations.NullMarked;

/** Prepares the values of other tools' files for a model. */
@NullMarked
package io.minos.checker.judge.internal;

import org.jspecify.annotations.NullMarked;

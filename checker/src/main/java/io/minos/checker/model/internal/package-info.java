/** What the models share with the checks that use them. */
@NullMarked
package io.minos.checker.model.internal;

import org.jspecify.annotations.NullMarked;

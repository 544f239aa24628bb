/** Makes the text of stores and users safe to print. */
@NullMarked
package io.minos.scenarios.logs.internal;

import org.jspecify.annotations.NullMarked;

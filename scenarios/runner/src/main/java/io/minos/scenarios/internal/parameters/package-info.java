/** The parameters of scenario files, which {@code --set} gives values. */
@NullMarked
package io.minos.scenarios.internal.parameters;

import org.jspecify.annotations.NullMarked;

/** The credentials with which a run enters an existing cluster. */
@NullMarked
package io.minos.scenarios.attach;

import org.jspecify.annotations.NullMarked;

/** Holds a cluster at its first violation, so that a person can look into its nodes. */
@NullMarked
package io.minos.scenarios.run.hold;

import org.jspecify.annotations.NullMarked;

/** Declares the keys of a policy. */
@NullMarked
package io.minos.scenarios.policy.internal;

import org.jspecify.annotations.NullMarked;

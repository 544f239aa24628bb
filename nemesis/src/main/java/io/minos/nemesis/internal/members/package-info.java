/** Membership changes and other requests of an operator. */
@NullMarked
package io.minos.nemesis.internal.members;

import org.jspecify.annotations.NullMarked;

/** Membership changes and other requests of an operator. */
@NullMarked
package io.minos.nemesis.members;

import org.jspecify.annotations.NullMarked;

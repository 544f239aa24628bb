/** The fault that a user's commands inject and heal. */
@NullMarked
package io.minos.nemesis.command;

import org.jspecify.annotations.NullMarked;

/** Reads the shell scripts that Minos runs on hosts. */
@NullMarked
package io.minos.nemesis.internal.shell;

import org.jspecify.annotations.NullMarked;

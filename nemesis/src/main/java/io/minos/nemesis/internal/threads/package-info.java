/** The background threads of the harness. */
@NullMarked
package io.minos.nemesis.internal.threads;

import org.jspecify.annotations.NullMarked;

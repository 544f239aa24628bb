/** Background threads, deadlines and waits. */
@NullMarked
package io.minos.nemesis.threads;

import org.jspecify.annotations.NullMarked;

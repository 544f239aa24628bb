/** Faults of disks, files and system calls. */
@NullMarked
package io.minos.nemesis.internal.disk;

import org.jspecify.annotations.NullMarked;

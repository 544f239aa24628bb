/** Faults of disks, files and system calls. */
@NullMarked
package io.minos.nemesis.disk.fault;

import org.jspecify.annotations.NullMarked;

/** Tracks what a node has written and not synced, and builds the states in which a crash can leave its files. */
@NullMarked
package io.minos.nemesis.disk.crash;

import org.jspecify.annotations.NullMarked;

/** Digests of files, and copying and deleting directory trees. */
@NullMarked
package io.minos.scenarios.os;

import org.jspecify.annotations.NullMarked;

/** Digests of files, and copying and deleting directory trees. */
@NullMarked
package io.minos.scenarios.files;

import org.jspecify.annotations.NullMarked;

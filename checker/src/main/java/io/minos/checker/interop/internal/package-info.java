/** Reads long files of transactions straight into the columns of their check. */
@NullMarked
package io.minos.checker.interop.internal;

import org.jspecify.annotations.NullMarked;

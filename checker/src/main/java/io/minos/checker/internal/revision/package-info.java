/** The checks of revisions, versions and compactions. */
@NullMarked
package io.minos.checker.internal.revision;

import org.jspecify.annotations.NullMarked;

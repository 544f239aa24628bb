/** The checks of revisions, versions and compactions. */
@NullMarked
package io.minos.checker.rule.revision;

import org.jspecify.annotations.NullMarked;

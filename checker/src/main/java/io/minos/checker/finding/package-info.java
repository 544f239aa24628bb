/** Names the violations that the checks have found, and has a certificate show that those names explain everything. */
@NullMarked
package io.minos.checker.finding;

import org.jspecify.annotations.NullMarked;

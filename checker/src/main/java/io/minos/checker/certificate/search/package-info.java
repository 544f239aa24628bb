/** Finds one certificate for a whole history, or shows that there is none. No pass rests on this package. */
@NullMarked
package io.minos.checker.certificate.search;

import org.jspecify.annotations.NullMarked;

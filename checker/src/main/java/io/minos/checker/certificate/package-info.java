/** The one search of a history for its certificate. The checks of an order are views of its result. */
@NullMarked
package io.minos.checker.certificate;

import org.jspecify.annotations.NullMarked;

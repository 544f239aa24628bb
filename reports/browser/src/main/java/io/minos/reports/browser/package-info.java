/** A headless browser, in which tests and {@code minos bench timeline} open the pages. */
@NullMarked
package io.minos.reports.browser;

import org.jspecify.annotations.NullMarked;

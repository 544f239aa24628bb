/** A headless browser, in which tests open the pages. */
@NullMarked
package io.minos.reports.browser;

import org.jspecify.annotations.NullMarked;

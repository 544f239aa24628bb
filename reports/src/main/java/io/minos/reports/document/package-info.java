/** One document of headings, tables and folds, which is rendered as HTML or as Markdown. */
@NullMarked
package io.minos.reports.document;

import org.jspecify.annotations.NullMarked;

/** What the modules of Minos share about reports. It is not API, and may change with any release. */
@NullMarked
package io.minos.reports.internal;

import org.jspecify.annotations.NullMarked;

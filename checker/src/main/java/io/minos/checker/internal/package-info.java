/** What the modules of Minos share about a history's faults. It is not API, and may change with any release. */
@NullMarked
package io.minos.checker.internal;

import org.jspecify.annotations.NullMarked;

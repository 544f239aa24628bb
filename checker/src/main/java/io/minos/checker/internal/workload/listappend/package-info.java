/** The workload {@code list-append}. */
@NullMarked
package io.minos.checker.internal.workload.listappend;

import org.jspecify.annotations.NullMarked;

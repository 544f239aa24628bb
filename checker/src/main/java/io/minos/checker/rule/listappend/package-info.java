/** The workload {@code list-append}. */
@NullMarked
package io.minos.checker.rule.listappend;

import org.jspecify.annotations.NullMarked;

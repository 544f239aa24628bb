/** The workload {@code bank}, and the checker of banks in Jepsen's histories. */
@NullMarked
package io.minos.checker.rule.bank;

import org.jspecify.annotations.NullMarked;

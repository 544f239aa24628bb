/** The workloads of single keys, which the general checks judge. */
@NullMarked
package io.minos.checker.rule.register;

import org.jspecify.annotations.NullMarked;

/** The checks of responses, by subject. A built-in workload has its definition and its generator beside its check. */
@NullMarked
package io.minos.checker.rule;

import org.jspecify.annotations.NullMarked;

/** The checks that each response is well formed and possible. */
@NullMarked
package io.minos.checker.rule.response;

import org.jspecify.annotations.NullMarked;

/** What the checks ask about a history. Each index is built once and shared. */
@NullMarked
package io.minos.checker.check.facts;

import org.jspecify.annotations.NullMarked;

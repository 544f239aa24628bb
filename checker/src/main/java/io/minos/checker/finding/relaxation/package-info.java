/** Names a violation by the weaker guarantees under which its history would be legal. */
@NullMarked
package io.minos.checker.finding.relaxation;

import org.jspecify.annotations.NullMarked;

/** The certificate, and the rules for its steps: real time, completeness, and the windows of faults. */
@NullMarked
package io.minos.verifier.replay;

import org.jspecify.annotations.NullMarked;

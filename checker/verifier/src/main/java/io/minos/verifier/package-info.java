/** Replays a certificate against a history. A guarantee is proved only if this package has accepted its certificate. */
@NullMarked
package io.minos.verifier;

import org.jspecify.annotations.NullMarked;

/** Has the certificate of a run found and verified, and says what that means for the verdict. */
@NullMarked
package io.minos.checker.certificate.internal;

import org.jspecify.annotations.NullMarked;

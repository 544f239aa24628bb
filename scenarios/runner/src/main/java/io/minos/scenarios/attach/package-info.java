/** A cluster that runs already, and that others use: judged as a guest, who leaves nothing behind. */
@NullMarked
package io.minos.scenarios.attach;

import org.jspecify.annotations.NullMarked;

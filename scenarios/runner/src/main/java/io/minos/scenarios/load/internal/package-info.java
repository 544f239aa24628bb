/** Open-loop arrivals, surges and retries. Pure: time and randomness are arguments. */
@NullMarked
package io.minos.scenarios.load.internal;

import org.jspecify.annotations.NullMarked;

/** Reading the logs that nodes and adapters write. */
@NullMarked
package io.minos.scenarios.logs;

import org.jspecify.annotations.NullMarked;

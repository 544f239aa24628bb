/** The interface through which every workload is found, whether it comes with Minos or in a user's jar. */
@NullMarked
package io.minos.checker.workload;

import org.jspecify.annotations.NullMarked;

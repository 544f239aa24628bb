/** An existing cluster that a run attaches to, and the credentials with which it enters. */
@NullMarked
package io.minos.scenarios.cluster.attach;

import org.jspecify.annotations.NullMarked;

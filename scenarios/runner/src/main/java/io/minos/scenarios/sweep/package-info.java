/** The recovery sweep, which records one run and starts the cluster on many of the states that a crash could leave. */
@NullMarked
package io.minos.scenarios.sweep;

import org.jspecify.annotations.NullMarked;

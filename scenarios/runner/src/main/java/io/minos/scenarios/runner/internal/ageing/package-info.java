/** Stores that have lived: how a run ages its store, and how such a state is kept and started again. */
@NullMarked
package io.minos.scenarios.runner.internal.ageing;

import org.jspecify.annotations.NullMarked;

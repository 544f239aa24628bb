/** Stores that have lived: how a run ages its store, and how such a state is kept and started again. */
@NullMarked
package io.minos.scenarios.run.ageing;

import org.jspecify.annotations.NullMarked;

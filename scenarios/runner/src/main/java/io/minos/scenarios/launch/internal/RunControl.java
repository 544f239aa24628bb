package io.minos.scenarios.launch.internal;

import java.util.function.BooleanSupplier;

/**
 * What a search has to say in one of its runs.
 *
 * @param nodesStopped may be called before the judgement, as soon as another cluster can start
 * @param isTimeUp ends the load, or a sweep, early
 * @param mayAbandon whether the result of an interrupted run is of no use, so that its nodes are killed at once
 */
public record RunControl(Runnable nodesStopped, BooleanSupplier isTimeUp, boolean mayAbandon) {
    static final RunControl NONE = new RunControl(() -> { }, () -> false, false);
    static final RunControl ABANDONABLE = new RunControl(() -> { }, () -> false, true);
}

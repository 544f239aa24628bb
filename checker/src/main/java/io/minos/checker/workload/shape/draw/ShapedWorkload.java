package io.minos.checker.workload.shape.draw;

import io.minos.checker.workload.WorkloadDefinition;

/**
 * A workload whose checks do not depend on how its keys end or on what its values are. Its generator numbers the keys,
 * and makes values such as {@code v17}; {@link ShapeDraw} then draws their shapes.
 */
public interface ShapedWorkload extends WorkloadDefinition {
    /** Returns whether a request may name a key twice. */
    default boolean mayRepeatKeys() {
        return false;
    }
}

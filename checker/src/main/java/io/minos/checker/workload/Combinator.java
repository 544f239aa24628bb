package io.minos.checker.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A generator that needs the whole context. */
interface Combinator extends OperationGenerator {
    @Override
    Optional<Step> next(Context context);

    @Override
    default Step next(RandomGenerator random, long nowNanos) {
        throw new IllegalStateException("a generator from Generators needs next(Context)");
    }

    /** Returns the step of an inner generator, followed by the generator that surrounds what is left of it. */
    static Step around(Step step, OperationGenerator outer) {
        return new Step(step.f(), step.request(), outer);
    }

    static <T> List<T> replaced(List<T> list, int index, T element) {
        List<T> changed = new ArrayList<>(list);
        changed.set(index, element);
        return changed;
    }
}

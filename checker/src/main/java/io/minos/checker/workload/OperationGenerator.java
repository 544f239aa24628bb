package io.minos.checker.workload;

import io.minos.checker.history.Action;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Decides what clients do next. It is immutable: the same state and random numbers give the same operation. */
public interface OperationGenerator {
    /**
     * A request, and the generator of what follows it.
     *
     * @param f the request's name in the history
     */
    record Step(String f, Action request, OperationGenerator next) {
        public Step(Action request, OperationGenerator next) {
            this(request.f(), request, next);
        }
    }

    /**
     * How a request ended.
     *
     * @param response the request with what the store added to it; null unless it is ok
     * @param failed whether it certainly had no effect
     */
    record Completion(Action request, @Nullable Action response, boolean failed) {
        public boolean ok() {
            return response != null;
        }
    }

    /** @param nowNanos by the load's clock */
    Step next(RandomGenerator random, long nowNanos);

    /** Returns the generator that knows how a request on the workload's keys, or on any lease or lock, has ended. */
    default OperationGenerator observe(Completion completion) {
        return this;
    }
}

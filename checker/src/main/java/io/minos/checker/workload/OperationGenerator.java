package io.minos.checker.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.verdict.Anomaly;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides what clients do next. It is immutable: the same state and random numbers give the same operation.
 * {@link Generators} creates and combines generators.
 */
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

        /** Returns the result of a {@link CustomAction}; JSON's null if there is none. */
        public JsonNode result() {
            return CustomJson.of(response instanceof CustomAction custom ? custom.result() : null);
        }
    }

    /**
     * The circumstances of the next request.
     *
     * @param nowNanos by the load's clock
     * @param client the idle client, counted from 0. Client i talks to node i modulo the number of nodes.
     * @param key the object that the request is for: the workload's prefix and a number
     * @param number is positive, and unique among the requests of the workload
     */
    record Context(RandomGenerator random, long nowNanos, int client, String key, long number) {
        /** Returns the workload's prefix without its slash. */
        public String workload() {
            int start = key.startsWith(Anomaly.PROBE_PREFIX) ? Anomaly.PROBE_PREFIX.length() : 0;
            return key.substring(start, Math.max(start, key.lastIndexOf('/')));
        }

        public Context withKey(String other) {
            return new Context(random, nowNanos, client, other, number);
        }
    }

    /** @param nowNanos by the load's clock */
    Step next(RandomGenerator random, long nowNanos);

    /** Returns the next step, or nothing if the generator has no request for this client now. Runs call this method. */
    default Optional<Step> next(Context context) {
        return Optional.of(next(context.random(), context.nowNanos()));
    }

    /** Returns whether the generator will never have another request. */
    default boolean isExhausted() {
        return false;
    }

    /** Returns the generator that knows how a request on the workload's keys, or on any lease or lock, has ended. */
    default OperationGenerator observe(Completion completion) {
        return this;
    }
}

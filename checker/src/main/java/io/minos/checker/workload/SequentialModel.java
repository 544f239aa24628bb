package io.minos.checker.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.CustomJson;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A sequential object in which each operation has one result and one effect. Minos compares results as JSON. */
public interface SequentialModel<S, O> extends NondeterministicModel<S, O> {
    /** The state after an operation, and the result that the store must return. */
    record Transition<S>(S state, @Nullable Object result) {}

    Transition<S> apply(S state, O operation);

    @Override
    default Collection<S> next(S state, O operation, @Nullable JsonNode result) {
        Transition<S> expected = apply(state, operation);
        return result == null || CustomJson.matches(expected.result(), result) ? List.of(expected.state()) : List.of();
    }

    @Override
    default Optional<JsonNode> expected(S state, O operation) {
        return Optional.of(CustomJson.of(apply(state, operation).result()));
    }
}

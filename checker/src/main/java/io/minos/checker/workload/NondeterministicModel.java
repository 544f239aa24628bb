package io.minos.checker.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A sequential object in which an operation may have several results or effects, such as a store that chooses ids.
 * Minos searches for a linearization of each key's operations. The methods must be pure.
 *
 * @param <S> the state: an immutable value with {@code equals}, {@code hashCode} and a readable {@code toString}
 * @param <O> a sealed interface of the operations' records, or a single record
 */
public non-sealed interface NondeterministicModel<S, O> extends Specification {
    S initial();

    /**
     * Returns every state that the operation can leave if it takes effect, and none if its result is impossible.
     *
     * @param result null if the operation is indeterminate, in which case it may have had any result
     */
    Collection<S> next(S state, O operation, @Nullable JsonNode result);

    /** Returns the only possible result of the operation, if there is just one. Counterexamples show it. */
    default Optional<JsonNode> expected(S state, O operation) {
        return Optional.empty();
    }
}

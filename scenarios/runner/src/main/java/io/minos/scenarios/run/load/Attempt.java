package io.minos.scenarios.run.load;

import io.minos.nemesis.surge.Surge;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a request. Its operation is drawn when it is sent.
 *
 * @param dueNanos when this attempt is to be sent
 * @param arrivedNanos when the request's first attempt was due
 * @param number 1 for the first attempt
 * @param nodes the nodes to which it may go
 * @param f the name of the operation that it retries; null in a first attempt
 * @param surge the surge that added it; null in a usual request and in every retry
 */
public record Attempt(
        long dueNanos,
        long arrivedNanos,
        int number,
        List<String> nodes,
        @Nullable String f,
        @Nullable Surge surge) {
    Attempt retry(String operation, long atNanos) {
        return new Attempt(atNanos, arrivedNanos, number + 1, nodes, operation, null);
    }
}

package io.minos.checker.workload.shape.draw;

import io.minos.checker.history.Action;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Requests that are sent one after the other, by any clients. They have their leases, locks and keys to themselves. A
 * script expects no responses: the checks of its workload judge them like all others.
 *
 * @param pause between the last response of {@code first} and the first request of {@code later}
 */
public record RequestScript(List<Action> first, Duration pause, List<Action> later) {
    RequestScript(List<Action> requests) {
        this(requests, Duration.ZERO, List.of());
    }

    public List<Action> requests() {
        return Stream.concat(first.stream(), later.stream()).toList();
    }
}

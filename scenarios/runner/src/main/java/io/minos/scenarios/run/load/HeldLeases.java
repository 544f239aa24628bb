package io.minos.scenarios.run.load;

import io.minos.checker.history.LeaseAction;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** When the leases that clients hold run out, as far as they were told. Read from any thread. */
final class HeldLeases {
    private final Map<Long, Long> endNanos = new ConcurrentHashMap<>();

    void ended(Operation operation, Outcome<Answer> outcome, long nowNanos) {
        if (operation.asked() instanceof LeaseAction concerned && outcome instanceof Outcome.Ok<Answer> ok) {
            if (ok.value().told() instanceof LeaseAction.Grant grant) {
                held(grant.lease(), grant.granted(), nowNanos);
            } else if (ok.value().told() instanceof LeaseAction.KeepAlive alive && alive.ttl() != null) {
                held(alive.lease(), alive.ttl(), nowNanos);
            } else if (operation.asked() instanceof LeaseAction.Revoke) {
                endNanos.remove(concerned.lease());
            }
        }
    }

    private void held(long lease, long seconds, long nowNanos) {
        endNanos.put(lease, nowNanos + TimeUnit.SECONDS.toNanos(seconds));
    }

    /** Until the first of them runs out, if nobody renews it. */
    Optional<Duration> end(long nowNanos) {
        endNanos.values().removeIf(end -> end - nowNanos <= 0);
        return endNanos.values().stream()
                .map(end -> Duration.ofNanos(end - nowNanos))
                .min(Duration::compareTo);
    }
}

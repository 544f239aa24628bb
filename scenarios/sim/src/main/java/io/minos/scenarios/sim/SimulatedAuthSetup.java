package io.minos.scenarios.sim;

import io.minos.checker.history.AuthCall;
import io.minos.client.operation.AuthCalls;
import io.minos.client.operation.Operation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Turns authentication on for the workload {@code auth}. Each step is tried at one member after another. */
final class SimulatedAuthSetup {
    private static final Duration REST = Duration.ofMillis(100);

    private final SimulatedSystem system;
    private final Duration timeout;
    private final Deque<AuthCall> steps = new ArrayDeque<>(AuthCalls.enabling());
    private int attempts;

    SimulatedAuthSetup(SimulatedSystem system, Duration timeout) {
        this.system = system;
        this.timeout = timeout;
        attempt();
    }

    boolean isDone() {
        return steps.isEmpty();
    }

    private void attempt() {
        List<Long> members = system.members();
        system.perform(
                members.get(attempts++ % members.size()), timeout, Operation.request(steps.getFirst()), outcome -> {
                    if (outcome.problem()
                            .filter(error -> !error.name().endsWith("-exists"))
                            .isEmpty()) {
                        steps.removeFirst();
                    }
                    if (!isDone()) {
                        system.agenda().after(REST.toNanos(), this::attempt);
                    }
                });
    }
}

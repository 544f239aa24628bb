package io.minos.scenarios.run.companion;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Effects;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.measure.liveness.StuckKeys;
import io.minos.checker.measure.liveness.VanishingWorkload;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Keeps the last unanswered request of each key until a write of that key succeeds, for {@link StuckKeys}. */
public final class UnansweredRequests {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int OUTAGES_MAX = 10;
    private static final long REST_MILLIS = 250;
    /** A store has no reason to refuse these for ever. It may refuse others, such as a second insert of a row. */
    private static final Set<String> REPEATABLE =
            Set.of(F.READ, F.WRITE, F.DELETE, F.CAS, F.TXN, F.GUARDED_TXN, F.LIST_TXN, F.COUNTER_READ, F.BALANCES);

    private final Map<String, Operation> byKey = new LinkedHashMap<>();

    synchronized void observe(Operation request, Outcome<Answer> outcome) {
        if (request.asked() instanceof CustomAction) return; // A user's operation may wait for others by design.
        outcome.success()
                .map(answer -> answer.told().effects())
                .filter(Effects::isWrite)
                .ifPresent(effects -> (effects.writes().isEmpty()
                                ? effects.keys().stream()
                                : effects.writes().stream().map(Effects.Write::key))
                        .forEach(byKey::remove));
        outcome.problem().ifPresent(error -> {
            for (String key : request.asked().effects().keys()) {
                if (byKey.containsKey(key)
                        ? !request.readOnly()
                        : !error.definite() || error.name().equals(VanishingWorkload.ERROR)) {
                    byKey.put(key, request);
                }
            }
        });
    }

    /** Repeats the requests up to the first that stays unanswered. Nothing may be read for the history afterwards. */
    public synchronized void repeat(VanishingWorkload workload, SystemUnderTest system, Recorder recorder)
            throws InterruptedException {
        ObjectNode note = JsonNodeFactory.instance.objectNode();
        Set<Operation> answered = new HashSet<>();
        for (Map.Entry<String, Operation> last : byKey.entrySet()) {
            Optional<ObjectNode> stuck = answered.contains(last.getValue())
                    ? Optional.empty()
                    : awaitResponse(last.getValue(), workload.releaseWithin(), system);
            if (stuck.isPresent()) {
                note.set(
                        "stuck",
                        stuck.get()
                                .put("key", last.getKey())
                                .put("f", last.getValue().f()));
                break;
            }
            answered.add(last.getValue());
        }
        recorder.record(
                Event.RUNNER, null, Event.Type.INFO, StuckKeys.NOTE, note.put("answered", answered.size()), null, null);
    }

    /** Returns the failed attempts if there is no response. They count only while their nodes write another key. */
    private static Optional<ObjectNode> awaitResponse(Operation request, Duration bound, SystemUnderTest system)
            throws InterruptedException {
        List<String> nodes = system.nodes();
        long sinceNanos = System.nanoTime();
        int attempts = 0;
        int outages = 0;
        for (int turn = 0; ; turn++) {
            String node = nodes.get(turn % nodes.size());
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
            Optional<CallError> error = errorOf(request, node, system)
                    .filter(one -> REPEATABLE.contains(request.f()) || ServiceErrors.isOutage(one.name()));
            if (error.isEmpty()) return Optional.empty();
            var other = new Action.Write(SystemUnderTest.OWN_PREFIX + "other", "o" + turn);
            attempts++;
            if (errorOf(Operation.request(other), node, system).isPresent()) {
                outages++;
                attempts = 1;
                millis = 0;
                sinceNanos = System.nanoTime();
            }
            if (outages == OUTAGES_MAX || (millis >= bound.toMillis() && attempts >= Math.max(3, nodes.size()))) {
                return Optional.of(JsonNodeFactory.instance
                        .objectNode()
                        .put("attempts", attempts)
                        .put("millis", millis)
                        .put("error", error.get().name()));
            }
            Thread.sleep(REST_MILLIS);
        }
    }

    private static Optional<CallError> errorOf(Operation request, String node, SystemUnderTest system) {
        Store client = system.connect(node, TIMEOUT);
        try {
            return client.perform(request).join().problem();
        } finally {
            client.disconnect();
        }
    }
}

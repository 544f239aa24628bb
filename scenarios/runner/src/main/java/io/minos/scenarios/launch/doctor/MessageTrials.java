package io.minos.scenarios.launch.doctor;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WorkloadAction;
import io.minos.checker.rule.etcd.EtcdWorkload;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.client.Outcome;
import io.minos.client.WatchEnd;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.scenario.generator.Generator;
import io.minos.scenarios.scenario.workload.WorkloadProbes;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends each kind of request through the proxies, while nothing is broken. */
final class MessageTrials {
    /** A store may be eventually consistent, and that is for a run to judge. */
    private static final Duration VISIBLE_WITHIN = Duration.ofSeconds(5);
    /** So many requests make a workload's generator send each of its kinds. */
    private static final int REQUESTS = 60;

    private static final int CLIENTS = 10;
    private static final int ERRORS_MAX = 5;

    private final SystemUnderTest cluster;
    private final Clients clients;
    private final Remedies remedies;
    private final String first;
    private int watches;

    MessageTrials(SystemUnderTest cluster, Clients clients, Remedies remedies) {
        this.cluster = cluster;
        this.clients = clients;
        this.remedies = remedies;
        first = cluster.nodes().get(0);
    }

    Diagnosis write() throws InterruptedException {
        for (String node : cluster.nodes()) {
            var failure = clients.awaitWrite(node, VISIBLE_WITHIN);
            if (failure.isPresent()) {
                return Diagnosis.failed(
                        "write",
                        failure.get(),
                        remedies.request()
                                + " The store must also accept clients that dial a proxy, and not its own address.");
            }
        }
        return Diagnosis.ok("write", "every node's client can write through its proxy");
    }

    Diagnosis read() throws InterruptedException {
        Outcome<Answer> missing = clients.send(first, Operation.request(new Action.Read(Clients.key("never-written"))));
        if (!Clients.saw(missing, null)) {
            return Diagnosis.failed(
                    "read",
                    "a read of a key that was never written " + Clients.describe(missing),
                    remedies.missingKey());
        }
        Action.Write write = clients.write("read");
        clients.send(first, Operation.request(write));
        for (String node : cluster.nodes()) {
            Outcome<Answer> read = awaitValue(node, write.key(), write.value());
            if (!Clients.saw(read, write.value())) {
                return Diagnosis.failed(
                        "read",
                        "after a write of " + write.value() + " at " + first + ", a read at " + node + " "
                                + Clients.describe(read),
                        node.equals(first)
                                ? "Return the value as it was written."
                                : "Check that the nodes form one cluster: they need each other's addresses, or a setup.");
            }
        }
        return Diagnosis.ok("read", "every node returns what was written, and a missing key is reported as missing");
    }

    private Outcome<Answer> awaitValue(String node, String key, String value) throws InterruptedException {
        return Clients.retry(
                VISIBLE_WITHIN,
                () -> clients.send(node, Operation.request(new Action.Read(key))),
                outcome -> Clients.saw(outcome, value));
    }

    Diagnosis cas() throws InterruptedException {
        Action.Write write = clients.write("cas");
        var right = new Action.Cas(write.key(), write.value(), clients.nextValue());
        if (!cluster.answers(Operation.request(right))) {
            return Diagnosis.skipped("cas", "the store does not support it, so registers are only read and written");
        }
        clients.send(first, Operation.request(write));
        awaitValue(first, write.key(), write.value());
        Outcome<Answer> wrong = clients.send(
                first, Operation.request(new Action.Cas(write.key(), clients.nextValue(), clients.nextValue())));
        if (!hasCompared(wrong, false)) {
            return Diagnosis.failed(
                    "cas", "a compare with another value " + Clients.describe(wrong), remedies.casMismatch());
        }
        Outcome<Answer> swapped = clients.send(first, Operation.request(right));
        if (!hasCompared(swapped, true)) {
            return Diagnosis.failed(
                    "cas", "a compare with the key's value " + Clients.describe(swapped), remedies.casMatch());
        }
        Outcome<Answer> read = awaitValue(first, right.key(), right.value());
        return Clients.saw(read, right.value())
                ? Diagnosis.ok("cas", "it writes in place of the expected value, and of no other")
                : Diagnosis.failed(
                        "cas",
                        "after a cas to " + right.value() + ", a read " + Clients.describe(read),
                        "Write the new value when the compare succeeds.");
    }

    private static boolean hasCompared(Outcome<Answer> outcome, boolean equal) {
        return outcome.success()
                .filter(answer -> answer.told() instanceof Action.Cas cas
                        && Boolean.valueOf(equal).equals(cas.succeeded()))
                .isPresent();
    }

    /** Sends what the workload's generator asks for; each kind of request must be answered at least once. */
    Diagnosis workload(WorkloadDefinition workload) {
        WorkloadDefinition alone = workload;
        if (workload instanceof EtcdWorkload own) {
            if (own.hasUsers()) return Diagnosis.skipped(workload.kind(), "only a run turns authentication on");
            alone = own.forOneClient();
        }
        RecordedStore client = clients.at(first);
        try {
            return workload(alone, client);
        } finally {
            client.disconnect();
        }
    }

    private Diagnosis workload(WorkloadDefinition workload, RecordedStore client) {
        Map<String, Outcome<Answer>> best = new LinkedHashMap<>();
        Generator generator = Generator.of(workload, cluster::answers);
        var random = new SplittableRandom(1);
        int errors = 0;
        // A rare kind of request may have met a timeout or a conflict, so it gets further turns.
        for (int i = 0; i < (hasFailure(best) ? ERRORS_MAX * REQUESTS : REQUESTS) && errors < ERRORS_MAX; i++) {
            Generator.Step step = generator.next(random, 0, i % CLIENTS).orElse(null);
            if (step == null) continue;
            generator = step.next();
            if (step.operation().asked() instanceof WorkloadAction || cluster.answers(step.operation())) {
                Outcome<Answer> outcome =
                        client.perform(clients.nextProcess(), step.operation()).join();
                generator = generator.observe(step.operation(), outcome);
                best.merge(
                        step.operation().f(),
                        outcome,
                        (old, next) -> old.success().isPresent() ? old : next);
                errors += best.get(step.operation().f()).success().isPresent() ? 0 : 1;
            }
        }
        if (workload instanceof CustomWorkload own) { // Its rare operations get their turn too.
            new WorkloadProbes(List.of(own))
                    .samples(own)
                    .forEach(request ->
                            best.computeIfAbsent(request.f(), f -> clients.send(first, Operation.request(request))));
        }
        if (best.isEmpty()) {
            return Diagnosis.skipped(workload.kind(), "its generator had no request");
        }
        List<String> failures = best.entrySet().stream()
                .filter(kind -> kind.getValue().success().isEmpty())
                .map(kind -> kind.getKey() + " " + Clients.describe(kind.getValue()))
                .toList();
        return failures.isEmpty()
                ? Diagnosis.ok(workload.kind(), "answered: " + String.join(", ", best.keySet()))
                : Diagnosis.failed(workload.kind(), String.join("; ", failures), remedies.request());
    }

    private static boolean hasFailure(Map<String, Outcome<Answer>> best) {
        return best.values().stream().anyMatch(outcome -> outcome.success().isEmpty());
    }

    Diagnosis watch() throws InterruptedException {
        return watchFailure(Clients.key("watched/"), Clients.key("watched/0"))
                .map(why -> Diagnosis.failed(F.WATCH, why, remedies.request()))
                .orElse(Diagnosis.ok(F.WATCH, "a write arrives as an event"));
    }

    /** Opens a watch and writes the key, until an event arrives. */
    Optional<String> watchFailure(String prefix, String key) throws InterruptedException {
        var heard = new CompletableFuture<Optional<String>>();
        WatchSink sink = new WatchSink() {
            @Override
            public void response(WatchStream.Message response, Event.Facts facts) {
                if (!response.events().isEmpty()) {
                    heard.complete(Optional.empty());
                }
            }

            @Override
            public void end(WatchEnd end) {
                String why = end instanceof WatchEnd.Broken broken ? " with " + broken.error() : "";
                heard.complete(Optional.of("the watch ended" + why));
            }
        };
        var spec = new WatchSpec(prefix, 0, false);
        WatchedStream stream = clients.at(first).watch(clients.nextProcess(), "w" + ++watches, spec, sink);
        try (stream) {
            Clients.retry(
                    VISIBLE_WITHIN,
                    () -> clients.send(first, Operation.request(new Action.Write(key, clients.nextValue()))),
                    any -> heard.isDone());
            return heard.completeOnTimeout(Optional.of("no write arrived as an event"), 1, TimeUnit.SECONDS)
                    .join();
        }
    }
}

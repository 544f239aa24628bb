package io.minos.scenarios.run.segment;

import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Recorder;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.ApiJson;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.etcd.api.RequestDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Brings the store from the end of one segment to the beginning of the next, whose checks presume an empty store. It
 * removes the segment's keys, leases and revisions, and leaves one more long-lived key behind. For one thread.
 */
public final class Handover {
    private static final String KEPT = "kept/";
    /** Beyond that many, no more long-lived keys are written, so that they stay a small part of the store. */
    private static final int KEPT_MAX = 1_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration WITHIN = Duration.ofMinutes(2);
    private static final int DELETERS = 32;
    private static final long REST_MILLIS = 200;

    private final SystemUnderTest system;
    private final List<String> prefixes;
    private final List<String> keySpaces;
    private final List<Kv> kept = new ArrayList<>();
    /** The requests since the store was empty, with their outcomes. They are the beginning of the next history. */
    private final List<Sent> opening = new ArrayList<>();

    private record Sent(String node, Operation operation, Outcome<Answer> outcome) {}

    public Handover(Scenario scenario, SystemUnderTest system) {
        this.system = system;
        prefixes = Stream.of(
                        scenario.writtenPrefixes(), scenario.ballastPrefixes(), List.of(SystemUnderTest.OWN_PREFIX))
                .flatMap(List::stream)
                .toList();
        keySpaces = scenario.keySpaces();
    }

    /** Returns whether the store can delete ranges, list its leases and forget its revisions, as etcd can. */
    static boolean resetsEverything(Predicate<String> answers) {
        return Stream.of(ApiCall.DELETE_RANGE, F.LEASES, F.LEASE_REVOKE, F.COMPACT)
                .allMatch(answers);
    }

    /** Returns the long-lived keys as they were written. */
    public List<Kv> kept() {
        return List.copyOf(kept);
    }

    /** Returns the long-lived keys that each node shows. A node that does not respond in time is left out. */
    public Map<String, List<Kv>> readKept() throws InterruptedException {
        Map<String, List<Kv>> seen = new LinkedHashMap<>();
        for (String node : kept.isEmpty() ? List.<String>of() : system.nodes()) {
            until(System.nanoTime() + TIMEOUT.toNanos(), () -> list(node, KEPT, false))
                    .ifPresent(keys -> seen.put(node, keys));
        }
        return seen;
    }

    /** Empties the store after a segment, and returns what went wrong, if anything did. */
    public Optional<String> clear(int segment) throws InterruptedException {
        long deadline = System.nanoTime() + WITHIN.toNanos();
        String node = system.nodes().get(segment % system.nodes().size());
        opening.clear();
        if (until(deadline, () -> Optional.of(node).filter(this::deleteAll).filter(any -> isEmpty()))
                .isEmpty()) {
            return Optional.of(
                    "after segment " + segment + ", its keys and leases could not be removed from every node");
        }
        boolean ready =
                (kept.size() == KEPT_MAX || keep(node, segment, deadline)) && forgetRevisions(node, segment, deadline);
        return ready
                ? Optional.empty()
                : Optional.of("after segment " + segment + ", the store did not accept requests");
    }

    /** Records the requests that the store has served since it was emptied. */
    public void open(Recorder recorder, ProcessIds ids) {
        for (Sent sent : opening) {
            new RecordedStore(recorder, any -> CompletableFuture.completedFuture(sent.outcome()), sent.node())
                    .perform(ids.next(), sent.operation())
                    .join();
        }
    }

    private boolean deleteAll(String node) {
        if (!resetsEverything(system::answers)) {
            return prefixes.stream()
                    .allMatch(prefix -> list(node, prefix, false)
                            .filter(keys -> delete(node, keys))
                            .isPresent());
        }
        Stream<Action> deletions = Stream.concat(prefixes.stream(), keySpaces.stream())
                .map(space -> {
                    RangeRequest all = RequestDraw.everything(space);
                    return ApiJson.call(
                            space,
                            DeleteRangeRequest.newBuilder()
                                    .setKey(all.getKey())
                                    .setRangeEnd(all.getRangeEnd())
                                    .build());
                });
        leases(node)
                .orElse(List.of())
                .forEach(id -> send(node, Operation.request(new LeaseAction.Revoke(Long.parseUnsignedLong(id, 16)))));
        return deletions.allMatch(
                deletion -> send(node, Operation.request(deletion)).success().isPresent());
    }

    /** A client sends one request at a time, so several share the keys. */
    private boolean delete(String node, List<Kv> keys) {
        List<Store> clients = Stream.generate(() -> system.connectDirectly(node, TIMEOUT))
                .limit(Math.min(DELETERS, keys.size()))
                .toList();
        try {
            for (int first = 0; first < keys.size(); first += clients.size()) {
                List<Kv> some = keys.subList(first, Math.min(keys.size(), first + clients.size()));
                List<CompletableFuture<Outcome<Answer>>> sent = IntStream.range(0, some.size())
                        .mapToObj(i -> clients.get(i)
                                .perform(Operation.request(
                                        new Action.Delete(some.get(i).key(), null, null))))
                        .toList();
                if (sent.stream().map(CompletableFuture::join).toList().stream()
                        .anyMatch(outcome -> outcome.success().isEmpty())) {
                    return false;
                }
            }
            return true;
        } finally {
            clients.forEach(Store::disconnect);
        }
    }

    private boolean isEmpty() {
        boolean ownState = system.answers(new Operation.FinalRead(KEPT, true));
        return system.nodes().stream()
                .allMatch(node -> Stream.concat(prefixes.stream(), keySpaces.stream())
                                .allMatch(prefix -> isEmpty(list(node, prefix, false))
                                        && (!ownState || isEmpty(list(node, prefix, true))))
                        && (!resetsEverything(system::answers) || isEmpty(leases(node))));
    }

    private static boolean isEmpty(Optional<? extends List<?>> response) {
        return response.filter(List::isEmpty).isPresent();
    }

    private boolean keep(String node, int segment, long deadline) throws InterruptedException {
        String key = String.format(Locale.ROOT, "%s%04d", KEPT, segment);
        String value = "segment-" + segment;
        // After two writes, a key's version and create revision depend on a revision that is soon compacted.
        for (String written : List.of("replaced", value)) {
            if (until(
                            deadline,
                            () -> send(node, Operation.request(new Action.Write(key, written)))
                                    .success())
                    .isEmpty()) {
                return false;
            }
        }
        // The read tells the revisions. If it lacks the acknowledged write, the next segment's check reports that.
        return until(deadline, () -> list(node, KEPT, false))
                .map(keys -> kept.add(keys.stream()
                        .filter(kv -> kv.key().equals(key) && kv.value().equals(value))
                        .findFirst()
                        .orElse(new Kv(key, value))))
                .isPresent();
    }

    /** Compacts at a write of its own, because a watch from the compact revision still gets that revision's events. */
    private boolean forgetRevisions(String node, int segment, long deadline) throws InterruptedException {
        if (!resetsEverything(system::answers)) {
            return true;
        }
        String key = SystemUnderTest.OWN_PREFIX + "segment";
        boolean compacted = until(
                        deadline,
                        () -> note(node, new Action.Write(key, "after-" + segment + "-" + opening.size()))
                                .flatMap(written -> note(
                                        node, new Action.Compact(written.facts().revision()))))
                .isPresent();
        for (String other : system.nodes()) {
            // A node that has answered a linearizable read has applied the compaction.
            compacted = compacted
                    && until(deadline, () -> note(other, new Action.Read(key))).isPresent();
        }
        return compacted;
    }

    private Optional<Answer> note(String node, Action action) {
        Operation operation = Operation.request(action);
        Outcome<Answer> outcome = send(node, operation);
        opening.add(new Sent(node, operation, outcome));
        return outcome.success();
    }

    private Optional<List<Kv>> list(String node, String prefix, boolean serializable) {
        return send(node, new Operation.FinalRead(prefix, serializable))
                .success()
                .map(answer -> ((Action.Range) answer.told()).kvs());
    }

    private Optional<List<String>> leases(String node) {
        return send(node, Operation.request(new Action.Administration.Leases()))
                .success()
                .map(answer -> ((Action.Administration.Leases) answer.told()).ids());
    }

    private Outcome<Answer> send(String node, Operation operation) {
        Store client = system.connectDirectly(node, TIMEOUT);
        try {
            return client.perform(operation).join();
        } finally {
            client.disconnect();
        }
    }

    private static <T> Optional<T> until(long deadline, Supplier<Optional<T>> attempt) throws InterruptedException {
        Optional<T> result = attempt.get();
        while (result.isEmpty() && System.nanoTime() - deadline < 0) {
            Thread.sleep(REST_MILLIS);
            result = attempt.get();
        }
        return result;
    }
}

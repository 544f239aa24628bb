package io.minos.checker.rule.etcd.admin;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.NodeLives;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.History;
import io.minos.checker.history.MaintenanceAction.HashKv;
import io.minos.checker.history.MaintenanceAction.Status;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.durability.Convergence;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Shapes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Compares the responses to {@code HashKV}: the same revision and the same compact revision must give the same hash, on
 * every member and at every time. It skips the cases in which etcd's hash depends on more than that (mvcc/hash.go):
 *
 * <ul>
 *   <li>If no key exists at the revision, the hash covers whatever a running compaction has not deleted yet.
 *   <li>At the revision of a compaction, etcd 3.5 and later may return the hash that this compaction has cached.
 *   <li>After an upgrade, only members that have reported the same version are compared.
 * </ul>
 */
public final class HashCheck implements Check {
    /** The errors with which one member refuses a transaction that the others may apply (etcd issue 18667). */
    private static final Set<String> REFUSALS_OF_A_RANGE = Set.of("compacted", "future-revision", "permission-denied");

    /** @param version empty if the cluster has only had one */
    private record Subject(long revision, long compactRevision, String version) {}

    @Override
    public String name() {
        return "hash";
    }

    @Override
    public boolean concerns(History history) {
        return !history.operations(HashKv.class).isEmpty();
    }

    @Override
    public Optional<String> skipReason(History history) {
        if (history.operations(HashKv.class).stream().noneMatch(Operation::ok)
                && history.operations(HashKv.class).stream().anyMatch(call -> "no-such-path".equals(call.error()))
                && history.run().path("protocol").asText().equals("JSON gateway")) {
            return Optional.of("all clients use the JSON gateway, and this store's gateway has no path for HashKV");
        }
        boolean alone = EventIndex.of(history).header().nodes().size() <= 1
                && history.operations(HashKv.class).stream()
                                .map(Operation::node)
                                .distinct()
                                .count()
                        <= 1;
        return alone ? Optional.of(Convergence.ONE_MEMBER) : Optional.empty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(
                name(),
                "Members with the same compact revision report the same hash of their keys at the same revision.",
                history);
        long comparisons = 0;
        Set<String> differing = new HashSet<>();
        Map<Subject, List<Operation>> groups = comparable(history);
        for (Map.Entry<Subject, List<Operation>> group : groups.entrySet()) {
            Operation first = group.getValue().get(0);
            for (Operation other : group.getValue()) {
                comparisons += Objects.equals(first.node(), other.node()) ? 0 : 1;
                // Members that have diverged stay so; the first revision at which two of them differ says it all.
                if (!Objects.equals(hash(first).hash(), hash(other).hash())
                        && differing.add(new TreeSet<>(List.of("" + first.node(), "" + other.node())).toString())) {
                    differ(group.getKey(), first, other, history, ruling);
                }
            }
        }
        ruling.fact(
                "hashes",
                history.operations(HashKv.class).stream().filter(Operation::ok).count());
        ruling.fact("comparisons", comparisons);
        if (comparisons == 0 && skipReason(history).isEmpty()) {
            ruling.doubt("no two members reported a hash for the same revision and compact revision");
        }
        long revisions =
                groups.keySet().stream().map(Subject::revision).distinct().count();
        if (revisions > 1
                && groups.values().stream()
                                .flatMap(List::stream)
                                .map(call -> hash(call).hash())
                                .distinct()
                                .count()
                        == 1) {
            ruling.doubt("the hash is the same at all " + revisions
                    + " revisions, so equal hashes say nothing about the keys");
        }
        return ruling.result(Quantity.of(comparisons, "comparison") + " between members, each with equal hashes");
    }

    private static void differ(Subject subject, Operation one, Operation other, History history, Ruling ruling) {
        String summary = "The hash of the keys at revision " + subject.revision() + " is "
                + hash(one).hash() + " on "
                + one.node() + " and " + hash(other).hash() + " on " + other.node() + ", "
                + (subject.compactRevision() > 0
                        ? "both compacted at " + subject.compactRevision()
                        : "neither compacted")
                + ".";
        Anomaly anomaly = new Anomaly(
                        "diverged",
                        summary,
                        null,
                        List.of(one.index(), other.index()),
                        List.of(one.describe() + ".", other.describe() + "."))
                .at(one.answeredBy(), other.answeredBy());
        ruling.anomaly(
                refusesWrite(history, 0, other.completed()) ? anomaly.shaped(Shapes.REFUSED_TXN_APPLIED) : anomaly);
    }

    /** Returns whether a write between these indexes was refused with an error that one of its ranges can cause. */
    public static boolean refusesWrite(History history, long from, long until) {
        return history.operations(ApiCall.class).stream()
                .anyMatch(call -> call.index() >= from
                        && call.index() < until
                        && !call.action().readOnly()
                        && REFUSALS_OF_A_RANGE.contains(String.valueOf(call.error())));
    }

    /** Returns the responses by what they are a hash of, the oldest revision first. */
    private static Map<Subject, List<Operation>> comparable(History history) {
        Set<Long> cached = new HashSet<>();
        history.operations(Action.Compact.class).stream()
                .filter(compaction -> !compaction.failed())
                .forEach(compaction -> cached.add(((Action.Compact) compaction.action()).revision()));
        history.operations(HashKv.class)
                .forEach(response -> cached.add(hash(response).compactRevision()));
        long neverEmptyFrom = neverEmptyFrom(history);
        Function<Operation, Optional<String>> versions = versions(history);
        Map<Subject, List<Operation>> groups = new TreeMap<>(Comparator.comparingLong(Subject::revision)
                .thenComparingLong(Subject::compactRevision)
                .thenComparing(Subject::version));
        for (Operation response : history.operations(HashKv.class)) {
            long revision = hash(response).revision() == 0
                    ? response.revision()
                    : hash(response).revision();
            long compacted = Math.max(0, hash(response).compactRevision());
            if (response.ok()
                    && revision > 0
                    && (compacted == 0 || revision >= neverEmptyFrom && !cached.contains(revision))) {
                versions.apply(response)
                        .ifPresent(version -> groups.computeIfAbsent(
                                        new Subject(revision, compacted, version), absent -> new ArrayList<>())
                                .add(response));
            }
        }
        return groups;
    }

    /** Returns the first revision that wrote a key which nothing ever deletes. */
    private static long neverEmptyFrom(History history) {
        Set<String> deleted = new HashSet<>(Leases.of(history).keys());
        Changes.of(history).stream()
                .filter(change -> change.value() == null)
                .forEach(change -> deleted.add(change.key()));
        return history.operations(Action.Write.class).stream()
                .filter(write ->
                        write.revision() > 0 && !deleted.contains(write.action().firstKey()))
                .mapToLong(Operation::revision)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static Function<Operation, Optional<String>> versions(History history) {
        if (EventIndex.of(history).faults(FaultTrait.CHANGES_VERSION).isEmpty()) {
            return response -> Optional.of("");
        }
        NodeLives lives = NodeLives.of(history);
        Map<String, String> byLife = new HashMap<>();
        history.operations(Status.class).stream()
                .filter(Operation::ok)
                .forEach(status -> byLife.put(lives.of(status), ((Status) status.action()).version()));
        return response -> Optional.ofNullable(byLife.get(lives.of(response)));
    }

    private static HashKv hash(Operation operation) {
        return (HashKv) operation.action();
    }
}

package io.minos.checker.rule.etcd.admin;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.MemberProgress;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.history.History;
import io.minos.checker.history.MaintenanceAction.Status;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares what different members report about the cluster: terms, leaders and indexes. A member's view may be old,
 * but not older than the writes that it has acknowledged.
 */
public final class ClusterViews {
    private final History history;
    private final Ruling ruling;
    private final MemberProgress writes;

    public ClusterViews(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
        writes = new MemberProgress(history, Changes::madeRevision);
    }

    /** Returns whether all members follow one log of etcd's kind, which only recorded requests have changed. */
    public static boolean areComparable(History history) {
        Guarantees guarantees = Guarantees.of(history);
        RunOrigin origin = RunOrigin.of(history);
        return (origin == RunOrigin.SIMULATION
                        || (origin == RunOrigin.RUN && history.run().has("protocol")))
                && history.isWhole()
                && !ForeignWrites.isShared(history.run())
                && guarantees.durable()
                && EventIndex.of(history).faults().stream()
                        .allMatch(fault -> !fault.mayHave(FaultTrait.RUNS_COMMAND)
                                && fault.kinds().stream().allMatch(guarantees::covers));
    }

    public void check() {
        List<Operation> statuses =
                byCompletion(history.operations(Status.class).stream().filter(Operation::ok));
        terms();
        indexes(statuses);
        leaders(statuses);
    }

    /**
     * A term counts once its member has acknowledged another write, since a candidate's term need not be the cluster's.
     * It binds a member from its second write on, since etcd sets the term after it responds (server.go, apply).
     */
    private void terms() {
        NavigableMap<Long, Operation> highest = new TreeMap<>();
        for (Operation write : byCompletion(Changes.operations(history).stream().filter(Changes::madeRevision))) {
            Operation previous = writes.lastBefore(write).orElse(null);
            if (previous == null || term(write) == 0) continue;
            Map.Entry<Long, Operation> known = highest.lowerEntry(previous.index());
            if (known != null && term(write) < term(known.getValue())) {
                ruling.anomaly(
                        "term-fell",
                        write.node() + " acknowledged writes in term " + term(write) + " after "
                                + known.getValue().node() + " had done so in term " + term(known.getValue()) + ".",
                        null,
                        known.getValue(),
                        previous,
                        write);
            }
            if (highest.isEmpty() || term(previous) > term(highest.lastEntry().getValue())) {
                highest.put(write.completed(), previous);
            }
        }
    }

    /** What one member has committed, another has applied before it acknowledges the second write after that. */
    private void indexes(List<Operation> statuses) {
        NavigableMap<Long, Operation> highest = new TreeMap<>();
        for (Operation operation : statuses) {
            writes.lastBefore(operation)
                    .map(write -> highest.lowerEntry(writes.appliedBefore(write)))
                    .map(Map.Entry::getValue)
                    .filter(earlier -> status(operation).raftAppliedIndex() < index(earlier))
                    .ifPresent(earlier -> ruling.anomaly(
                            "wrong-status",
                            earlier.node() + " reported the index "
                                    + index(earlier) + ". " + operation.node()
                                    + " then acknowledged writes, and reported the "
                                    + "applied index " + status(operation).raftAppliedIndex() + ".",
                            null,
                            earlier,
                            operation));
            if (highest.isEmpty()
                    || index(operation) > index(highest.lastEntry().getValue())) {
                highest.put(operation.completed(), operation);
            }
        }
    }

    /** A member that stays in a term from before its status until two writes later names that term's leader or none. */
    private void leaders(List<Operation> statuses) {
        Map<Long, Operation> byTerm = new HashMap<>();
        for (Operation operation : statuses) {
            if (term(operation) == 0 || "0".equals(status(operation).leader()) || !staysInTerm(operation)) continue;
            Operation first = byTerm.computeIfAbsent(term(operation), absent -> operation);
            if (!Objects.equals(status(first).leader(), status(operation).leader())) {
                ruling.anomaly(
                        "wrong-status",
                        first.node() + " and " + operation.node() + " name different leaders of " + "term "
                                + term(operation) + ".",
                        null,
                        first,
                        operation);
            }
        }
    }

    private boolean staysInTerm(Operation status) {
        List<Operation> all = Changes.operations(history);
        return all.subList(Sorted.firstNotBelow(status.completed(), all, Operation::index), all.size()).stream()
                .filter(write -> Objects.equals(write.node(), status.node())
                        && Changes.madeRevision(write)
                        && writes.appliedBefore(write) > status.completed())
                .findFirst()
                .filter(write -> term(write) == term(status))
                .isPresent();
    }

    private static List<Operation> byCompletion(Stream<Operation> operations) {
        return operations.sorted(Comparator.comparingLong(Operation::completed)).toList();
    }

    private static long term(Operation operation) {
        return operation.facts() == null ? 0 : operation.facts().raftTerm();
    }

    private static long index(Operation operation) {
        return Math.max(status(operation).raftIndex(), status(operation).raftAppliedIndex());
    }

    private static Status status(Operation operation) {
        return (Status) operation.action();
    }
}

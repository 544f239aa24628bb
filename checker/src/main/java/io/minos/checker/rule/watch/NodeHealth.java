package io.minos.checker.rule.watch;

import io.minos.checker.check.WatchLimits;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Divides a run into periods, by what the faults allow a node to do for its watches. */
final class NodeHealth {
    enum State {
        /** The node can receive changes and deliver them. */
        HEALTHY,
        /** The node can deliver the changes that it has. Faults elsewhere may have taken its leader or its quorum. */
        ISOLATED,
        /** A fault may have hit the node itself or the links of its clients, or it has stopped the whole store. */
        FAULTY
    }

    /** @param recovers whether it begins with a fault, a heal or an election, after which a node has to catch up */
    record Period(long fromNanos, long toNanos, State state, boolean recovers) {}

    private final History history;
    private final EventIndex events;
    private final boolean servesOwnState;
    private final Map<String, List<Period>> byNode = new HashMap<>();

    static NodeHealth of(History history) {
        return history.derived(NodeHealth.class, NodeHealth::new);
    }

    private NodeHealth(History history) {
        this.history = history;
        events = EventIndex.of(history);
        servesOwnState = events.header().backends().isEmpty()
                && WatchLimits.of(history).delay().compareTo(WatchLimits.OF_ETCD.delay()) <= 0;
        history.watches().forEach(stream -> byNode.computeIfAbsent(node(stream), this::divide));
    }

    /**
     * Returns whether a node serves its watches from its own copy of the data. Otherwise they depend on other nodes:
     * on a shared backend, or on a failover, for which the store states a longer delay than etcd's.
     */
    boolean servesOwnState() {
        return servesOwnState;
    }

    /** Returns the periods of the watch's node, which follow each other and cover all time. */
    List<Period> periods(WatchStream stream) {
        return Objects.requireNonNull(byNode.get(node(stream)));
    }

    private static String node(WatchStream stream) {
        return Objects.requireNonNullElse(stream.request().node(), "");
    }

    /** Returns when the last fault up to this time was injected, or 0. */
    long lastInjectionNanos(long nanos) {
        return events.faults().stream()
                .mapToLong(RecordedFault::injectedNanos)
                .filter(at -> at <= nanos)
                .max()
                .orElse(0);
    }

    private List<Period> divide(String node) {
        List<Period> periods = new ArrayList<>();
        Map<String, RecordedFault> active = new LinkedHashMap<>();
        String leader = "";
        long from = 0;
        boolean recovers = false;
        for (Event note : history.notes()) {
            String id = field(note, "id");
            boolean injects = note.f().equals(F.FAULT_INJECT);
            boolean heals = events.endsFault(note);
            boolean elects = note.f().equals(F.LEADER);
            boolean restarts = note.f().equals(F.NODE_STATE)
                    && active.values().stream()
                            .noneMatch(fault -> fault.targets().contains(field(note, "node")));
            if (!injects && !heals && !elects && !restarts) {
                continue;
            }
            periods.addAll(between(from, note.timeNanos(), recovers, node, leader, active.values()));
            from = note.timeNanos();
            recovers = elects || restarts || periods.get(periods.size() - 1).state() != State.HEALTHY;
            if (injects) {
                events.fault(id).ifPresent(fault -> active.put(id, fault));
            } else if (heals) {
                active.remove(id);
            } else if (elects) {
                leader = field(note, "node");
            }
        }
        periods.addAll(between(from, Long.MAX_VALUE, recovers, node, leader, active.values()));
        return periods;
    }

    private static String field(Event note, String name) {
        return note.value() == null ? "" : note.value().path(name).asText();
    }

    /** Under faults of other nodes, only a successful write shows that the rest has a leader and a quorum. */
    private List<Period> between(
            long from, long to, boolean recovers, String node, String leader, Collection<RecordedFault> faults) {
        if (faults.isEmpty()) {
            return List.of(new Period(from, to, State.HEALTHY, recovers));
        }
        if (faults.stream().anyMatch(fault -> mayHit(fault, node))
                || successes(from, to).findAny().isEmpty()) {
            return List.of(new Period(from, to, State.FAULTY, true));
        }
        Optional<Long> working = faults.stream().allMatch(fault -> sparesLinkTo(leader, fault))
                ? successes(from, to)
                        .filter(Operation::didChange)
                        .map(Operation::completedNanos)
                        .min(Long::compare)
                : Optional.empty();
        return working.map(at -> List.of(
                        new Period(from, at, State.ISOLATED, recovers), new Period(at, to, State.HEALTHY, false)))
                .orElse(List.of(new Period(from, to, State.ISOLATED, true)));
    }

    private boolean mayHit(RecordedFault fault, String node) {
        return !servesOwnState
                || node.isEmpty()
                || fault.targets().isEmpty()
                || fault.targets().contains(node)
                || fault.mayHave(FaultTrait.RUNS_COMMAND, FaultTrait.CHANGES_MEMBERS, FaultTrait.ADDS_NODE);
    }

    /** A leader that is slow or partly cut off may commit with some followers and leave the others behind. */
    private static boolean sparesLinkTo(String leader, RecordedFault fault) {
        if (!leader.isEmpty()) {
            return !fault.targets().contains(leader);
        }
        return !fault.mayHave(FaultTrait.CUTS_LINKS) && fault.mayHave(FaultTrait.ENDS_PROCESS, FaultTrait.STALLS);
    }

    private Stream<Operation> successes(long from, long to) {
        List<Operation> all = history.operations();
        return all.subList(Sorted.firstNotBelow(from, all, Operation::invokedNanos), all.size()).stream()
                .takeWhile(one -> one.invokedNanos() < to)
                .filter(one -> one.ok() && one.ofLoad() && one.completedNanos() < to);
    }
}

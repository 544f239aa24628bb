package io.minos.scenarios.bench.mutation;

import static io.minos.scenarios.bench.mutation.KeyValueRules.when;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The mutations of a response's header: its revision, its term and its member id. */
final class HeaderRules {
    private final KnownWrites writes;
    private final boolean unknownMembers;
    private final Map<String, List<Operation>> byNode = new HashMap<>();
    private final Map<String, TreeSet<Long>> restarts = new HashMap<>();

    HeaderRules(History history, KnownWrites writes) {
        this.writes = writes;
        for (Operation operation : history.operations()) {
            if (operation.ok() && operation.revision() > 0 && !isForLeader(operation.action())) {
                byNode.computeIfAbsent(String.valueOf(operation.node()), absent -> new ArrayList<>())
                        .add(operation);
            }
        }
        unknownMembers = history.operations(Action.Administration.MemberAdd.class).stream()
                        .anyMatch(Operation::indefinite)
                || history.notes(F.LEADER).stream()
                        .anyMatch(note -> !byNode.containsKey(Objects.requireNonNull(note.value())
                                .path("node")
                                .asText()));
        for (Event note : history.notes(F.NODE_STATE)) {
            restarts.computeIfAbsent(
                            Objects.requireNonNull(note.value()).path("node").asText(), absent -> new TreeSet<>())
                    .add(note.index());
        }
    }

    List<HistoryMutation> mutations(FieldSite site) {
        Event.Facts facts = site.parent(Event.Facts.class);
        // A header that is all zeros is none, as after a defragmentation.
        if (facts.revision() == 0 && facts.raftTerm() == 0) return List.of();
        List<Operation> sameLife = sameLife(site);
        long invoked = site.operation().index();
        long answered = site.event().index();
        Predicate<Operation> sameTerm =
                other -> Objects.requireNonNull(other.facts()).raftTerm() == facts.raftTerm()
                        && Objects.equals(other.facts().memberId(), facts.memberId());
        return switch (site.field()) {
            case "Facts.revision" -> revision(site);
            case "Facts.replica" -> List.of();
            case "Facts.memberId" ->
                when(
                        facts.memberId() != null && !sameLife.isEmpty() && !mayBeOfUnknownLeader(site),
                        site.to("changed", "c4a26ed"));
            case "Facts.raftTerm" ->
                facts.raftTerm() == 0
                        ? List.of()
                        : Stream.of(
                                        when(
                                                facts.raftTerm() > 1
                                                        && sameLife.stream()
                                                                .filter(sameTerm)
                                                                .anyMatch(other -> other.completed() < invoked),
                                                site.to("-1", site.number() - 1)),
                                        when(
                                                sameLife.stream()
                                                        .filter(sameTerm)
                                                        .anyMatch(other -> other.index() > answered),
                                                site.to("+1", site.number() + 1)))
                                .flatMap(List::stream)
                                .toList();
            default -> KeyValueRules.byType(site);
        };
    }

    /** A follower may relay the leader's response to a keep-alive, and the leader may be a member whose id no response gave. */
    private boolean mayBeOfUnknownLeader(FieldSite site) {
        return unknownMembers && isForLeader(site.operation().action());
    }

    private static boolean isForLeader(Action action) {
        return action instanceof LeaseAction.KeepAlive || action instanceof LeaseAction.TimeToLive;
    }

    /** Returns the other responses of the node that have no restart between them and this one. */
    private List<Operation> sameLife(FieldSite site) {
        Operation operation = site.operation();
        TreeSet<Long> ofNode = restarts.getOrDefault(String.valueOf(operation.node()), new TreeSet<>());
        long born = Objects.requireNonNullElse(ofNode.lower(site.event().index()), -1L);
        long died = Objects.requireNonNullElse(ofNode.higher(site.event().index()), Long.MAX_VALUE);
        if (operation.index() < born) return List.of();
        return byNode.getOrDefault(String.valueOf(operation.node()), List.of()).stream()
                .filter(other -> other.index() != operation.index() && other.index() > born && other.completed() < died)
                .toList();
    }

    private List<HistoryMutation> revision(FieldSite site) {
        Operation operation = site.operation();
        long revision = site.number();
        if (revision == 0) return List.of();
        List<HistoryMutation> mutations = new ArrayList<>(future(site));
        if (writes.owner(revision).filter(operation::equals).isPresent()) {
            mutations.addAll(when(writes.owner(revision + 1).isPresent(), site.to("+1", revision + 1)));
            mutations.addAll(when(writes.owner(revision - 1).isPresent(), site.to("-1", revision - 1)));
        } else if (isLinearizable(operation.action())) {
            long floor = writes.newestBefore(operation.index());
            mutations.addAll(when(floor > 1, site.to("stale", floor - 1)));
        }
        return mutations;
    }

    /** Returns the mutation to the revision of a write that was sent only after the response. */
    List<HistoryMutation> future(FieldSite site) {
        long later = writes.oldestAfter(site.event().index());
        return when(later > 0, site.to("future", later));
    }

    /** The others are answered from the member's own state. */
    private static boolean isLinearizable(Action action) {
        return !action.serializable()
                && !(action instanceof Action.Watch || isForLeader(action) || action instanceof Action.Administration);
    }
}

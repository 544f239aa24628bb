package io.minos.checker.check.facts;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Bounds how far a member can lag. One that has answered a linearizable call has applied every change that completed
 * before that call was invoked, until it is restarted.
 */
public final class MemberProgress {
    /** For each member, the linearizable calls that it answered, by their completions. */
    private final Map<String, List<Operation>> answered = new HashMap<>();

    private final Map<String, TreeSet<Long>> restarts = new HashMap<>();

    public static MemberProgress of(History history) {
        return history.derived(MemberProgress.class, whole -> new MemberProgress(whole, MemberProgress::isOrdered));
    }

    /** @param isOrdered whether a member answers this operation only after it has applied all earlier changes */
    public MemberProgress(History history, Predicate<Operation> isOrdered) {
        boolean linearizable = Guarantees.of(history).hasLinearizableReads();
        for (Operation call : history.operations()) {
            if (linearizable && call.ok() && !call.redirected() && isOrdered.test(call)) {
                answered.computeIfAbsent(String.valueOf(call.node()), absent -> new ArrayList<>())
                        .add(call);
            }
        }
        answered.values().forEach(calls -> calls.sort(Comparator.comparingLong(Operation::completed)));
        for (Event note : history.notes(F.NODE_STATE)) {
            if (note.value() != null) {
                restarts.computeIfAbsent(note.value().path("node").asText(), absent -> new TreeSet<>())
                        .add(note.index());
            }
        }
    }

    private static boolean isOrdered(Operation call) {
        Action action = call.action();
        return action instanceof ApiCall || action instanceof AuthCall
                ? !action.serializable()
                : Changes.madeRevision(call);
    }

    /** Returns the last linearizable call that the operation's member answered before it, and since its start. */
    public Optional<Operation> lastBefore(Operation operation) {
        List<Operation> calls = answered.getOrDefault(String.valueOf(operation.node()), List.of());
        int before = Sorted.firstNotBelow(operation.index(), calls, Operation::completed);
        return Optional.ofNullable(before == 0 ? null : calls.get(before - 1))
                .filter(last -> !operation.redirected() && !mayRestart(last.index(), operation));
    }

    /** Returns an index such that the operation's member had applied all changes that completed before it. */
    public long appliedBefore(Operation operation) {
        return lastBefore(operation).map(Operation::index).orElse(0L);
    }

    /** Returns whether the member had applied a change when it got the operation. */
    public boolean hasApplied(Operation change, Operation operation) {
        boolean isOwn = Objects.equals(change.answeredBy(), operation.answeredBy())
                && !operation.redirected()
                && change.completed() < operation.index()
                && !mayRestart(change.index(), operation);
        return change.ok() && (isOwn || change.completed() < appliedBefore(operation));
    }

    /**
     * Returns by when these nodes, and all others that have answered, had applied an acknowledged change;
     * {@link Long#MAX_VALUE} if nothing shows that.
     */
    public long appliedEverywhereNanos(List<String> nodes, Operation change) {
        return Stream.concat(nodes.stream(), answered.keySet().stream())
                .distinct()
                .mapToLong(node -> appliedByNanos(node, change))
                .reduce(change.completedNanos(), Math::max);
    }

    private long appliedByNanos(String node, Operation change) {
        if (node.equals(change.answeredBy())) return change.completedNanos();
        List<Operation> calls = answered.getOrDefault(node, List.of());
        return calls
                .subList(Sorted.firstNotBelow(change.completed(), calls, Operation::completed), calls.size())
                .stream()
                .filter(call -> call.index() > change.completed())
                .mapToLong(Operation::completedNanos)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns whether the operation's member stopped or started between an index and the operation's completion. */
    public boolean mayRestart(long from, Operation operation) {
        Long next = restarts.getOrDefault(String.valueOf(operation.node()), new TreeSet<>())
                .higher(from);
        return next != null && next < operation.completed();
    }
}

package io.minos.checker.measure.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Judgement.LeaderChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Who led when. The time without a leader begins when the old leader last showed that a majority followed it. */
final class Leadership {
    private final List<LeaderChange> changes;
    /** The linearizable successes of each term, in the order of their ends. Each needed that term's leader. */
    private final NavigableMap<Long, List<Success>> terms = new TreeMap<>();
    /** For each term, when the first success of that term or a later one ended. */
    private final NavigableMap<Long, Long> firstSuccesses = new TreeMap<>();
    /** The requests that need a leader. */
    private final Curve linearizable;

    private final long[] firstInvocations;
    private long lastErrorNanos = Outage.NO_ERROR;

    /** @param ledNanos the latest invocation among this success and those that ended before it */
    private record Success(long endNanos, long ledNanos) {}

    Leadership(History history, Curve all) {
        changes = changes(history);
        linearizable = all.only(request -> !request.operation().action().serializable());
        firstInvocations = linearizable.firstInvocations();
        for (Request request : linearizable.requests()) {
            Operation operation = request.operation();
            long term = operation.facts() == null ? 0 : operation.facts().raftTerm();
            if (request.isError()) lastErrorNanos = request.endNanos();
            if (request.succeeded() && term > 0) {
                List<Success> successes = terms.computeIfAbsent(term, absent -> new ArrayList<>());
                long led = successes.isEmpty()
                        ? 0
                        : successes.get(successes.size() - 1).ledNanos();
                successes.add(new Success(request.endNanos(), Math.max(led, operation.invokedNanos())));
            }
        }
        long first = Periods.NEVER;
        for (Map.Entry<Long, List<Success>> term : terms.descendingMap().entrySet()) {
            first = Math.min(first, term.getValue().get(0).endNanos());
            firstSuccesses.put(term.getKey(), first);
        }
    }

    List<LeaderChange> changes() {
        return changes;
    }

    /** Returns the time without a leader if the fault hit the leader, and that leader did not lead beyond the heal. */
    Optional<Outage> lostTo(FaultRecord fault) {
        int later = Sorted.firstNotBelow(fault.effectNanos() + 1, changes, LeaderChange::timeNanos);
        if (later == 0 || !fault.target().contains(changes.get(later - 1).node())) return Optional.empty();
        long term = changes.get(later - 1).term();
        long replaced = replacedNanos(term, later);
        boolean ended = replaced < Periods.NEVER;
        long to = ended ? replaced : linearizable.endNanos();
        Success last = lastSuccess(term, to);
        long from = Math.max(fault.effectNanos(), last.ledNanos());
        long healed = FaultTimes.healNanos(fault);
        // Without terms, nothing shows whether the old leader went on leading after the heal.
        boolean isKnown = !terms.isEmpty() || (ended && to < healed);
        if (!isKnown || to <= from || from > healed) return Optional.empty();
        // The old leader may have gone on leading until a request waited for it in vain.
        int unserved =
                Sorted.firstNotBelow(Math.max(from, last.endNanos()) + 1, linearizable.requests(), Request::endNanos);
        long tried = Math.min(to, Math.max(from, firstInvocations[unserved]));
        return Optional.of(new Outage(from, to, ended, tried, Outage.NO_LULL, lastErrorNanos));
    }

    /** Returns when a later term first had a leader: by a note from a position on, or by a success. */
    private long replacedNanos(long term, int position) {
        long noted = changes.subList(position, changes.size()).stream()
                .filter(change -> change.term() == 0 || change.term() > term)
                .mapToLong(LeaderChange::timeNanos)
                .findFirst()
                .orElse(Periods.NEVER);
        Map.Entry<Long, Long> served = term == 0 ? null : firstSuccesses.higherEntry(term);
        return served == null ? noted : Math.min(noted, served.getValue());
    }

    private Success lastSuccess(long term, long beforeNanos) {
        List<Success> successes = terms.getOrDefault(term, List.of());
        int later = Sorted.firstNotBelow(beforeNanos, successes, Success::endNanos);
        return later == 0 ? new Success(0, 0) : successes.get(later - 1);
    }

    private static List<LeaderChange> changes(History history) {
        List<LeaderChange> changes = new ArrayList<>();
        for (Event event : history.notes(F.LEADER)) {
            JsonNode value = event.value();
            if (value == null) continue;
            var change = new LeaderChange(
                    event.timeNanos(),
                    value.path("node").asText(),
                    value.path("term").asLong());
            LeaderChange last = changes.isEmpty() ? null : changes.get(changes.size() - 1);
            if (last == null || !last.node().equals(change.node()) || last.term() != change.term()) changes.add(change);
        }
        return List.copyOf(changes);
    }
}

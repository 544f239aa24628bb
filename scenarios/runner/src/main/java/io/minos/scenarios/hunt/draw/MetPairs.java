package io.minos.scenarios.hunt.draw;

import io.minos.checker.check.profile.StateSign;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Effects;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.measure.liveness.LivenessNotes;
import io.minos.checker.measure.state.StateVisits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the pairs of conditions that held at the same time in a run, by its history and its nodes' logs. */
public final class MetPairs {
    /** How long a node counts as catching up after its outage, and a leader as new, if no log line says. */
    private static final long BRIEFLY_NANOS = Duration.ofMillis(200).toNanos();
    /** A key is contended while so many answered requests are in flight on it. Two of them are writes. */
    private static final int CONTENDERS = 4;

    private static final String AGED = "aged";

    private final History history;
    private final LongSummaryStatistics load;
    /** The end of each period by its beginning. The periods of a condition do not overlap. */
    private final Map<Condition, NavigableMap<Long, Long>> periods = new HashMap<>();

    private final NavigableSet<Long> writes = new TreeSet<>();

    private MetPairs(History history) {
        this.history = history;
        load = history.operations().stream()
                .filter(Operation::ofLoad)
                .mapToLong(Operation::invokedNanos)
                .summaryStatistics();
    }

    /** @param possible the conditions that the store can be in; the others are left out */
    public static SortedSet<String> of(
            History history, Map<String, Supplier<Stream<String>>> logs, Collection<Condition> possible) {
        var run = new MetPairs(history);
        run.addRequests();
        EventIndex.of(history).faults().forEach(run::addFault);
        logs.forEach((node, log) -> run.addSituations(node, log, possible));
        history.notes(AGED).forEach(note -> run.add(Condition.AGED, note.timeNanos(), Long.MAX_VALUE));
        history.notes(LivenessNotes.MAJORITY).forEach(run::addBareMajority);
        List<Condition> held =
                possible.stream().filter(run.periods::containsKey).toList();
        SortedSet<String> pairs = new TreeSet<>();
        for (int first = 0; first < held.size(); first++) {
            for (Condition second : held.subList(first + 1, held.size())) {
                if (run.overlap(held.get(first), second)) {
                    pairs.add(held.get(first).with(second));
                }
            }
        }
        return pairs;
    }

    private void addRequests() {
        Map<String, List<Operation>> inFlight = new HashMap<>();
        for (Operation request : history.operations()) {
            if (!request.ok() || !request.ofLoad()) continue;
            Effects effects = request.effects();
            if (request.didChange()) writes.add(request.completedNanos());
            if (request.didChange()
                    && effects.writes().stream()
                            .map(Effects.Write::value)
                            .anyMatch(value -> value != null && value.length() > Condition.USUAL_VALUE_BYTES_MAX)) {
                add(Condition.LARGE_VALUES, request.invokedNanos(), request.completedNanos());
            }
            effects.keys().stream()
                    .distinct()
                    .forEach(key -> addContender(inFlight.computeIfAbsent(key, first -> new ArrayList<>()), request));
        }
    }

    private void addContender(List<Operation> onKey, Operation request) {
        onKey.removeIf(earlier -> earlier.completedNanos() < request.invokedNanos());
        onKey.add(request);
        if (onKey.size() >= CONTENDERS
                && onKey.stream().filter(one -> !one.action().readOnly()).count() >= 2) {
            add(
                    Condition.CONTENTION,
                    request.invokedNanos(),
                    onKey.stream().mapToLong(Operation::completedNanos).min().orElseThrow());
        }
    }

    /** A fault counts until its heal begins, or else each crash would meet the start of its own node. */
    private void addFault(RecordedFault fault) {
        FaultFamily family = FaultFamily.of(fault.kinds()).orElse(null);
        if (family == null || fault.healedNanos() == Long.MAX_VALUE) return;
        if (family.isRequest()) {
            if (fault.record().effective() || lostItsNode(fault)) {
                add(family.condition(), fault.injectedNanos(), fault.inForceNanos());
            }
        } else if (fault.record().effective()) {
            long from = fault.record().effectNanos();
            add(
                    family.condition(),
                    from,
                    family == FaultFamily.DAMAGED_FILES ? fault.healedNanos() : fault.heldUntilNanos());
            if (family.takesNodeAway() && hasMissedWrites(fault)) {
                add(Condition.CATCHING_UP, fault.healedNanos() + 1, fault.healedNanos() + BRIEFLY_NANOS);
            }
        }
    }

    /** A request that a crash has cut short has no evidence of its own. */
    private boolean lostItsNode(RecordedFault request) {
        return request.targets().stream()
                .flatMap(node -> EventIndex.of(history).exits(node).stream())
                .anyMatch(exit -> exit.nanos() > request.injectedNanos() && exit.nanos() < request.inForceNanos());
    }

    private boolean hasMissedWrites(RecordedFault outage) {
        Long next = writes.higher(outage.inForceNanos());
        return next != null && next < outage.heldUntilNanos();
    }

    private void addSituations(String node, Supplier<Stream<String>> log, Collection<Condition> possible) {
        Map<String, StateSign> signs = new HashMap<>(StoreProfile.of(history)
                .states(
                        history.run().path("target").asText(),
                        history.run().path("targetVersion").asText()));
        signs.keySet().removeIf(state -> !possible.contains(Condition.situation(state)));
        StateVisits.of(history, node, log, signs)
                .forEach((state, visits) -> visits.forEach((from, to) -> {
                    Condition situation = Condition.situation(state);
                    add(
                            situation,
                            from,
                            situation.equals(Condition.JUST_ELECTED) ? Math.min(to, from + BRIEFLY_NANOS) : to);
                }));
    }

    private void addBareMajority(Event note) {
        int bare = EventIndex.of(history).header().nodes().size() / 2 + 1;
        if (note.value() == null || note.value().path("nodes").size() != bare) return;
        long roundNanos = PlayedRound.of(history).stream()
                .mapToLong(PlayedRound::beganNanos)
                .filter(began -> began < note.timeNanos())
                .max()
                .orElse(load.getMin());
        add(Condition.BARE_MAJORITY, roundNanos, note.timeNanos());
    }

    /** Only the time of the load counts, and so neither the cluster's first start nor the final reads. */
    private void add(Condition condition, long fromNanos, long toNanos) {
        long from = Math.max(fromNanos, load.getMin());
        long to = Math.min(toNanos, load.getMax());
        if (from > to) return;
        NavigableMap<Long, Long> own = periods.computeIfAbsent(condition, first -> new TreeMap<>());
        for (var other = own.floorEntry(to); other != null && other.getValue() >= from; other = own.floorEntry(to)) {
            from = Math.min(from, other.getKey());
            to = Math.max(to, other.getValue());
            own.remove(other.getKey());
        }
        own.put(from, to);
    }

    private boolean overlap(Condition one, Condition other) {
        NavigableMap<Long, Long> others = periods.getOrDefault(other, new TreeMap<>());
        return periods.getOrDefault(one, new TreeMap<>()).entrySet().stream().anyMatch(period -> {
            Map.Entry<Long, Long> last = others.floorEntry(period.getValue());
            return last != null && last.getValue() >= period.getKey();
        });
    }
}

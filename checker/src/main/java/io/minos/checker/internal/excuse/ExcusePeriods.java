package io.minos.checker.internal.excuse;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.availability.Faults;
import io.minos.checker.check.FaultEffects;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.KeyProjection;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.Value;
import io.minos.checker.history.Values;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The periods in which some faults excuse violations: each from an injection until the store had to settle after the
 * heal. Damage lasts, so the excuse extends to every key that was in use by the end of a period, and to no other.
 */
public final class ExcusePeriods {
    private record Period(FaultRecord fault, long fromNanos, long toNanos) {}

    private final History history;
    private final List<Period> periods = new ArrayList<>();
    /** When a request first named each key; {@link Long#MIN_VALUE} for those of leases and locks. */
    private final NavigableMap<String, Long> firstUseNanos = new TreeMap<>();

    /** @param excusing whether a fault of this kind excuses */
    public ExcusePeriods(History history, Predicate<String> excusing) {
        this.history = history;
        long settle = Guarantees.of(history).settle().toNanos();
        Set<String> notInjected = notInjected(history);
        for (FaultRecord fault : Faults.of(history)) {
            if (notInjected.contains(fault.id())) continue;
            if (FaultEffects.kinds(fault.kind(), fault.parameters()).stream().noneMatch(excusing)) continue;
            periods.add(new Period(fault, fault.injectedNanos(),
                    fault.healedNanos() == null || CrashExcuses.leavesDamage(fault) ? Long.MAX_VALUE
                            : fault.healedNanos() + settle));
        }
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof Action.Range) continue;
            KeyProjection.timedKeys(operation.action(), key -> firstUseNanos.put(key, Long.MIN_VALUE));
            keys(operation, key -> firstUseNanos.putIfAbsent(key, operation.invokedNanos()));
        }
    }

    private static void keys(Operation operation, Consumer<String> consumer) {
        if (operation.action() instanceof ObjectAction object) object.keys().forEach(consumer);
        else KeyProjection.keys(operation.action(), consumer);
    }

    public static Set<String> notInjected(History history) {
        Set<String> ids = new HashSet<>();
        for (Event note : history.notes(F.FAULT_HEALED)) {
            JsonNode value = note.value();
            if (value != null && value.path("evidence").findValuesAsText("what").contains("not-injected")) {
                ids.add(value.path("id").asText());
            }
        }
        return ids;
    }

    /** Returns the last fault that was injected before the anomaly was observed, if it can have damaged its keys. */
    public Optional<FaultRecord> excuse(Anomaly anomaly) {
        List<Operation> operations =
                anomaly.operations().stream().map(history::operation).flatMap(Optional::stream).toList();
        long observed = operations.stream().mapToLong(Operation::completedNanos).max().orElse(Long.MAX_VALUE);
        List<String> keys = new ArrayList<>();
        if (anomaly.key() != null && firstUseNanos.containsKey(anomaly.key())) keys.add(anomaly.key());
        else operations.forEach(operation -> observedKeys(operation, keys::add));
        long firstUse = keys.stream().mapToLong(key -> firstUseNanos.getOrDefault(key, Long.MIN_VALUE)).min()
                .orElse(Long.MIN_VALUE);
        return periods.stream().filter(period -> period.fromNanos() <= observed && firstUse <= period.toNanos())
                .reduce((earlier, later) -> later).map(Period::fault);
    }

    /** A range also observes the keys that it does not return, and a fault may have taken just those. */
    private void observedKeys(Operation operation, Consumer<String> consumer) {
        keys(operation, consumer);
        if (operation.action() instanceof Action.Range range) {
            firstUseNanos.tailMap(range.prefix()).keySet().stream().takeWhile(key -> key.startsWith(range.prefix())).forEach(consumer);
        }
    }

    public boolean isEmpty() {
        return periods.isEmpty();
    }

    /** Returns the beginning of the history, up to and including the injection that starts the first period. */
    public History beforeFirst() {
        long first = periods.stream().mapToLong(Period::fromNanos).min().orElse(Long.MAX_VALUE);
        long last = history.notes(F.FAULT_INJECT).stream().filter(note -> note.timeNanos() == first)
                .mapToLong(Event::index).findFirst().orElse(-1);
        List<Event> events = history.events().stream().takeWhile(event -> event.index() <= last).toList();
        return history.isWhole() ? History.of(events) : History.part(events);
    }

    /** Returns, for each span between the periods, what happened in it to the keys that were first used in it. */
    public List<History> unexcusedParts() {
        List<History> parts = new ArrayList<>();
        long from = 0;
        for (Period period : periods) {
            if (from < period.fromNanos()) parts.add(part(from, period.fromNanos()));
            from = Math.max(from, period.toNanos());
        }
        if (from < Long.MAX_VALUE) parts.add(part(from, Long.MAX_VALUE));
        return parts;
    }

    /** An operation that completes after the end is left open, which makes it indeterminate. */
    private History part(long fromNanos, long toNanos) {
        Predicate<String> isNew = key -> firstUseNanos.getOrDefault(key, Long.MIN_VALUE) >= fromNanos;
        List<Event> events =
                new ArrayList<>(history.notes().stream().filter(note -> note.timeNanos() < toNanos).toList());
        Values values = new Values();
        List<Operation> all = history.operations();
        for (Operation operation : all.subList(Sorted.firstNotBelow(fromNanos, all, Operation::invokedNanos),
                Sorted.firstNotBelow(toNanos, all, Operation::invokedNanos))) {
            Value completed = operation.f().equals(F.WATCH) ? null : KeyProjection.onto(isNew, operation.action());
            if (completed == null) continue;
            Event invocation =
                    history.events().get(Sorted.firstNotBelow(operation.index(), history.events(), Event::index));
            events.add(new Event(operation.index(), operation.invokedNanos(), operation.process(), operation.node(),
                    Event.Type.INVOKE, operation.f(), KeyProjection.onto(isNew, values.action(invocation, null)),
                    null, null));
            if (!operation.indefinite() && operation.completedNanos() < toNanos) {
                events.add(new Event(operation.completed(), operation.completedNanos(), operation.process(),
                        operation.answeredBy(), operation.outcome(), operation.f(), operation.ok() ? completed : null,
                        operation.error(), operation.facts()));
            }
        }
        events.sort(Comparator.comparingLong(Event::index));
        return History.part(events);
    }
}

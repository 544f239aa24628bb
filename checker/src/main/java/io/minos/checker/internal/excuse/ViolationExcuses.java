package io.minos.checker.internal.excuse;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.Values;
import io.minos.checker.internal.excuse.ExcusePeriods.Period;
import io.minos.checker.verdict.Anomaly;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares violations with the periods in which {@link ExcuseEngine} excuses them. Damage lasts, so an excuse extends
 * to every key that was in use by the end of its period, and to no other. A loss excuses only if there was a change to
 * lose by then.
 */
public final class ViolationExcuses {

    /** The variant of an anomaly that is wrong in every state of the store. */
    public static final String INEXCUSABLE = "inexcusable";

    /** What no request had sent by then, and what the protocols of watches and alarms never allow. */
    private static final Set<String> INEXCUSABLE_KINDS =
            Set.of("future-read", "unwritten", "watch-id", "fragment", "filter", "alarm-invented");

    private final History history;
    private final ExcusePeriods periods;
    private final LosableChanges changes;
    /** When a request first named each key; {@link Long#MIN_VALUE} for those of leases and locks. */
    private final NavigableMap<String, Long> firstUseNanos = new TreeMap<>();

    /** @param byLoss whether a lost write explains them, so that the faults which may lose writes excuse them */
    public ViolationExcuses(History history, boolean byLoss) {
        this.history = history;
        this.changes = LosableChanges.of(history);
        this.periods = new ExcuseEngine(history).forViolations(byLoss).ableToLose(changes.firstOfAllNanos());
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof LeaseAction || operation.action() instanceof LockAction) {
                operation.effects().keys().forEach(key -> firstUseNanos.put(key, Long.MIN_VALUE));
            }
            keys(operation.action()).forEach(key -> firstUseNanos.putIfAbsent(key, operation.invokedNanos()));
        }
    }

    /** Returns the keys that a request on registers, transactions or objects names. */
    private static List<String> keys(Action action) {
        return action instanceof Action.OfKey || action instanceof Action.Txn || action instanceof ObjectAction
                || action instanceof CustomAction ? action.effects().keys() : List.of();
    }

    /** Returns whether no loss, repetition or delay explains the anomaly, so that no fault excuses it. */
    public static boolean isInexcusable(Anomaly anomaly) {
        return INEXCUSABLE_KINDS.contains(anomaly.kind()) || INEXCUSABLE.equals(anomaly.variant());
    }

    /** Returns an anomaly that no fault excuses, although others of its kind can be excused. */
    public static Anomaly inexcusable(String kind, String summary, Operation... operations) {
        List<Long> indices = Stream.of(operations).map(Operation::index).distinct().sorted().toList();
        return new Anomaly(kind, summary, null, indices,
                Stream.of(operations).map(operation -> operation.describe() + ".").toList()).ofVariant(INEXCUSABLE);
    }

    /** Returns the excuse by the last fault before the anomaly was observed, if it can have damaged its keys. */
    public Optional<Excuse> excuse(Anomaly anomaly) {
        if (isInexcusable(anomaly)) return Optional.empty();
        List<Operation> operations =
                anomaly.operations().stream().map(history::operation).flatMap(Optional::stream).toList();
        long observed = operations.stream().mapToLong(Operation::completedNanos).max().orElse(Long.MAX_VALUE);
        List<String> keys = new ArrayList<>();
        if (anomaly.key() != null && firstUseNanos.containsKey(anomaly.key())) keys.add(anomaly.key());
        else operations.forEach(operation -> observedKeys(operation, keys::add));
        long firstUse = keys.stream().mapToLong(key -> firstUseNanos.getOrDefault(key, Long.MIN_VALUE)).min()
                .orElse(Long.MIN_VALUE);
        return periods.ableToLose(changes.firstNanos(keys, operations)).last(observed, firstUse)
                .map(period -> period.grant("", anomaly.summary(), observed));
    }

    /** Returns the excuse for an anomaly that no part of the history outside the periods shows. */
    public Excuse grant(Anomaly anomaly) {
        return excuse(anomaly).orElseGet(() -> new Excuse(Excuse.Subject.VIOLATION, "", anomaly.summary(),
                Long.MAX_VALUE, null, firstNanos(),
                periods.all().stream().mapToLong(Period::toNanos).max().orElseThrow(), ExcuseEngine.NOT_COVERED));
    }

    private long firstNanos() {
        return periods.all().stream().mapToLong(Period::fromNanos).min().orElse(Long.MAX_VALUE);
    }

    /** A range also observes the keys that it does not return, and a fault may have taken just those. */
    private void observedKeys(Operation operation, Consumer<String> consumer) {
        keys(operation.action()).forEach(consumer);
        if (operation.action() instanceof Action.Range range) {
            range.effects().shown().forEach(kv -> consumer.accept(kv.key()));
            firstUseNanos.tailMap(range.prefix()).keySet().stream()
                    .takeWhile(key -> key.startsWith(range.prefix())).forEach(consumer);
        }
    }

    public boolean isEmpty() {
        return periods.all().isEmpty();
    }

    /** Returns the beginning of the history, up to and including the injection that starts the first period. */
    public History beforeFirst() {
        long first = firstNanos();
        long last = history.notes(F.FAULT_INJECT).stream().filter(note -> note.timeNanos() == first)
                .mapToLong(Event::index).findFirst().orElse(-1);
        List<Event> events = history.events().stream().takeWhile(event -> event.index() <= last).toList();
        return history.isWhole() ? History.of(events) : History.part(events);
    }

    /** Returns, for each span between the periods, what happened in it to the keys that were first used in it. */
    public List<History> unexcusedParts() {
        List<History> parts = new ArrayList<>();
        long from = 0;
        for (Period period : periods.all()) {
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
            Action completed = onto(isNew, operation.action());
            if (completed == null) continue;
            Event invocation =
                    history.events().get(Sorted.firstNotBelow(operation.index(), history.events(), Event::index));
            events.add(new Event(operation.index(), operation.invokedNanos(), operation.process(), operation.node(),
                    Event.Type.INVOKE, operation.f(), onto(isNew, values.action(invocation, null)), null, null));
            if (!operation.indefinite() && operation.completedNanos() < toNanos) {
                events.add(new Event(operation.completed(), operation.completedNanos(), operation.process(),
                        operation.answeredBy(), operation.outcome(), operation.f(), operation.ok() ? completed : null,
                        operation.error(), operation.facts()));
            }
        }
        events.sort(Comparator.comparingLong(Event::index));
        return History.part(events);
    }

    /** Returns the action without the other keys, or null if nothing is left. A linearizable history stays one. */
    private static @Nullable Action onto(Predicate<String> keys, Action action) {
        if (action instanceof Action.Txn txn) {
            List<Action.Micro> left = txn.micros().stream().filter(micro -> keys.test(micro.key())).toList();
            return left.isEmpty() ? null : left.size() == txn.micros().size() ? txn : new Action.Txn(left);
        } else if (action instanceof Action.Range range && range.kvs() != null) {
            List<Kv> left = range.kvs().stream().filter(kv -> keys.test(kv.key())).toList();
            // A count that is wrong stays wrong.
            long count = range.count() - (range.kvs().size() - left.size());
            return new Action.Range(range.prefix(), range.serializable(), left, count);
        }
        boolean ofAnyKeys = action instanceof Action.Range || action instanceof Action.Compact;
        return ofAnyKeys || (action instanceof Action.OfKey one && keys.test(one.key())) ? action : null;
    }
}

package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Refusals;
import io.minos.checker.workload.Promise;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Queues that deliver at least once keep it too: what comes out twice is counted, and no violation. */
final class TotalQueue implements Promise {
    private record Taken(long operation, long returned, List<Datum> values) {}

    private static final class Value {
        private int asked;
        /** Of those that were acknowledged. */
        private int in;

        private int out;
        private long operation;
        private long firstInvoked = Long.MAX_VALUE;
        private long lastAcknowledged = Long.MIN_VALUE;
    }

    private final Map<String, Value> values = new LinkedHashMap<>();
    private final List<Taken> taken;
    private boolean drainIsIndeterminate;
    /** In a run of Minos, each of these may have taken a value. Jepsen's checker counts such a value as lost. */
    private final long indeterminateDequeues;
    /** A run has many queues, of which some get no value. Its own evidence demands a successful dequeue. */
    private final boolean isOneOfMany;
    /** When the last drain, or the last dequeue that found nothing, began. */
    private long lastEmptied = Long.MIN_VALUE;

    TotalQueue(Recording recording) {
        taken = recording.each(this::told);
        isOneOfMany = recording.format() == Format.MINOS;
        indeterminateDequeues = !isOneOfMany
                ? 0
                : recording.operations().stream()
                        .filter(operation -> operation.f().equals("dequeue") && !operation.ok() && !operation.failed())
                        .count();
    }

    private @Nullable Taken told(Recorded operation) {
        switch (operation.f()) {
            case "enqueue" -> enqueued(operation);
            case "dequeue" -> {
                if (operation.ok() && !operation.answered().equals(Datum.NIL)) {
                    return new Taken(operation.index(), operation.returned(), List.of(operation.answered()));
                }
                if (operation.ok() || operation.failed() && Refusals.mayBeAnswer(operation)) emptiedBy(operation);
            }
            case "drain" -> {
                drainIsIndeterminate |= !operation.ok() && !operation.failed();
                if (operation.ok()) emptiedBy(operation);
                if (operation.ok()) {
                    return new Taken(
                            operation.index(),
                            operation.returned(),
                            operation.answered().itemsOrNone());
                }
            }
            default -> throw new IllegalArgumentException(operation.f() + " is not an operation of this model");
        }
        return null;
    }

    private void emptiedBy(Recorded operation) {
        lastEmptied = Math.max(lastEmptied, operation.invoked());
    }

    private void enqueued(Recorded operation) {
        if (operation.failed()) return;
        Value value = values.computeIfAbsent(operation.argument().toString(), absent -> new Value());
        value.asked++;
        value.firstInvoked = Math.min(value.firstInvoked, operation.invoked());
        if (operation.ok()) {
            value.in++;
            value.lastAcknowledged = Math.max(value.lastAcknowledged, operation.returned());
        }
        value.operation = operation.index();
    }

    @Override
    public String judge(Ruling ruling) {
        Map<String, Long> phantoms = new HashMap<>();
        for (Taken each : taken) {
            for (Datum datum : each.values()) {
                Value value = values.get(datum.toString());
                if (value != null && value.firstInvoked > each.returned()) {
                    ruling.anomaly(
                            "future-read",
                            "#" + each.operation() + " took " + datum + " before #" + value.operation + " put it in.",
                            datum.toString(),
                            List.of(each.operation(), value.operation),
                            List.of());
                }
                if (value != null) value.out++;
                else if (phantoms.putIfAbsent(datum.toString(), each.operation()) == null) {
                    ruling.anomaly(
                            "phantom",
                            "#" + each.operation() + " took " + datum + ", which no operation enqueued.",
                            datum.toString(),
                            List.of(each.operation()),
                            List.of());
                }
            }
        }
        boolean mayAllBeTaken = values.values().stream()
                        .filter(value -> value.lastAcknowledged <= lastEmptied)
                        .mapToLong(value -> Math.max(0, value.in - value.out))
                        .sum()
                <= indeterminateDequeues;
        values.forEach((name, value) -> {
            if (mayAllBeTaken
                    || value.out >= value.in
                    || drainIsIndeterminate
                    || value.lastAcknowledged > lastEmptied) {
                return;
            }
            String times = value.in == 1 ? "" : " " + value.in + " times, and it came out " + value.out;
            ruling.anomaly(
                    "lost",
                    "#" + value.operation + " put in " + name
                            + (times.isEmpty() ? ", which was never dequeued." : times + "."),
                    name,
                    List.of(value.operation),
                    List.of());
        });
        long in = values.values().stream().mapToLong(value -> value.in).sum();
        ruling.proved();
        ruling.fact("acknowledged", in);
        ruling.fact(
                "doubled",
                values.values().stream()
                        .filter(value -> value.out > value.asked)
                        .count());
        if (drainIsIndeterminate) ruling.doubt("a drain is indeterminate, so what it took is not known");
        if (taken.isEmpty() && !isOneOfMany) ruling.doubt("nothing was dequeued");
        else if (values.values().stream()
                .anyMatch(value -> value.out < value.in && (!mayAllBeTaken || value.lastAcknowledged > lastEmptied))) {
            ruling.doubt("the queue was not drained after the last enqueue, so values may still be in it");
        }
        return Quantity.of(in, "value") + " were enqueued and dequeued";
    }
}

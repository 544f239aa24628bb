package io.minos.checker.rule.invariant;

import io.minos.checker.history.Datum;
import io.minos.checker.history.imported.Accesses;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What an operation of a Kafka-style workload did to the logs.
 *
 * @param batches the messages of each poll, in their order; those of a transaction that aborts were in the logs too
 * @param from the offset that a poll requested for each key; empty: the history does not say
 * @param offsets those that a {@code commit} commits, or that an {@code assign} found committed
 * @param rebalanced the logs that the consumer's group took from it or gave to it during the operation
 */
record LogOperation(
        Recorded recorded,
        List<Entry> sent,
        List<List<Entry>> batches,
        Map<String, Long> from,
        Map<String, Long> offsets,
        Set<String> rebalanced) {
    /** A message of one log; a send without a response has no offset. */
    record Entry(String key, String message, @Nullable Long offset) {}

    /**
     * Returns null for an operation that has nothing to do with the logs, such as a client's crash.
     *
     * @throws IllegalArgumentException if its value is not one of this workload
     */
    static @Nullable LogOperation of(Recorded operation) {
        return switch (operation.f()) {
            case "assign", "subscribe" -> withOffsets(operation, operation.ok() ? operation.answered() : Datum.NIL);
            case "commit" -> withOffsets(operation, operation.asked());
            case "send", "poll", "txn" -> transaction(operation);
            default -> null;
        };
    }

    private static LogOperation withOffsets(Recorded operation, Datum offsets) {
        return new LogOperation(operation, List.of(), List.of(), Map.of(), offsets(offsets), Set.of());
    }

    private static Map<String, Long> offsets(Datum value) {
        Map<String, Long> offsets = new TreeMap<>();
        if (value instanceof Datum.Fields byKey) {
            byKey.fields().forEach((key, offset) -> {
                if (offset instanceof Datum.Scalar) offsets.put(key, Words.whole(offset));
            });
        }
        return offsets;
    }

    /**
     * The completion of an indeterminate transaction has the offsets that its sends were given before the commit timed
     * out.
     */
    private static LogOperation transaction(Recorded operation) {
        List<Entry> sent = new ArrayList<>();
        List<List<Entry>> batches = new ArrayList<>();
        boolean completed = operation.ok() || operation.answered() instanceof Datum.Items;
        for (Datum micro : (completed ? operation.answer() : operation.asked()).itemsOrNone()) {
            List<Datum> part = micro.itemsOrNone();
            String f = part.isEmpty() ? "" : part.get(0).toString();
            if (f.equals("send") && part.size() == 3) {
                Datum value = part.get(2);
                boolean placed =
                        value instanceof Datum.Items pair && pair.items().size() == 2;
                sent.add(entry(part.get(1).toString(), placed ? value : Datum.of(Datum.NIL, value)));
            } else if (f.equals("poll")) {
                List<Entry> polled = new ArrayList<>();
                if (operation.ok() && part.size() > 1) addPolled(part.get(1), polled);
                if (!operation.ok() && part.size() > 1) addPlaced(part.get(1), polled);
                batches.add(polled);
            } else {
                throw new IllegalArgumentException(
                        part + " is not part of an operation on logs: it is [send key value] or [poll]");
            }
        }
        List<List<Datum>> request = Accesses.micros(operation.asked());
        boolean namesOffsets =
                !batches.isEmpty() && request.size() == 1 && request.get(0).size() == 2;
        Map<String, Long> from = namesOffsets ? offsets(request.get(0).get(1)) : Map.of();
        return new LogOperation(operation, sent, batches, from, Map.of(), rebalanced(operation));
    }

    private static Set<String> rebalanced(Recorded operation) {
        return annotation(operation, "rebalance-log").itemsOrNone().stream()
                .flatMap(event -> event.field("keys").itemsOrNone().stream())
                .map(Datum::toString)
                .collect(Collectors.toSet());
    }

    private static Datum annotation(Recorded operation, String name) {
        return operation.annotations() instanceof Datum.Fields all ? all.field(name) : Datum.NIL;
    }

    /** A completion that is not ok may repeat its request, so only pairs of an offset and a message count. */
    private static void addPlaced(Datum logs, List<Entry> into) {
        if (!(logs instanceof Datum.Fields byKey)) return;
        byKey.fields().forEach((key, messages) -> {
            if (!(messages instanceof Datum.Items pairs)) return;
            pairs.items().stream()
                    .filter(pair ->
                            pair instanceof Datum.Items both && both.items().size() == 2)
                    .map(pair -> entry(key, pair))
                    .filter(entry -> entry.offset() != null)
                    .forEach(into::add);
        });
    }

    private static void addPolled(Datum logs, List<Entry> into) {
        logs.fieldsOrNone().forEach((key, messages) -> {
            for (Datum pair : messages.itemsOrNone()) {
                Entry entry = entry(key, pair);
                if (entry.offset() == null) {
                    throw new IllegalArgumentException("the polled message " + pair + " has no offset");
                }
                into.add(entry);
            }
        });
    }

    private static Entry entry(String key, Datum offsetAndMessage) {
        List<Datum> pair = offsetAndMessage.items(2);
        return new Entry(
                key,
                pair.get(1).toString(),
                pair.get(0).equals(Datum.NIL) ? null : (Long) pair.get(0).number(0));
    }

    boolean polls() {
        return !batches.isEmpty();
    }

    List<Entry> polled() {
        return batches.size() == 1
                ? batches.get(0)
                : batches.stream().flatMap(List::stream).toList();
    }

    /** Returns whether its consumer may have moved past messages that the history does not show. */
    boolean hidesPolls() {
        return polls() && from.isEmpty() && !recorded.failed() && !hasPollResults();
    }

    /** Returns whether each poll has a result. Maelstrom records none for a consumer that has no log to poll. */
    boolean hasPollResults() {
        return recorded.answered() instanceof Datum.Items
                && Accesses.micros(recorded.answered()).stream()
                        .filter(Accesses::isMicroRead)
                        .allMatch(poll -> poll.size() > 1 && !poll.get(1).equals(Datum.NIL));
    }

    long index() {
        return recorded.index();
    }

    /** Returns whether the process gets other logs, or another position in them. */
    boolean assigns() {
        return recorded.f().equals("assign") || recorded.f().equals("subscribe");
    }

    boolean subscribes() {
        return recorded.f().equals("subscribe");
    }

    boolean seeksToBeginning() {
        return recorded.f().equals("assign")
                && annotation(recorded, "seek-to-beginning?").equals(Datum.of("true"));
    }

    /** Returns the keys of an assign or a subscribe. */
    Set<String> assigned() {
        return recorded.argument() instanceof Datum.Items keys
                ? keys.items().stream().map(Datum::toString).collect(Collectors.toSet())
                : Set.of();
    }
}

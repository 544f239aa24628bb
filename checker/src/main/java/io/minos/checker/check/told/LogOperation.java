package io.minos.checker.check.told;

import io.minos.checker.internal.workload.Words;
import io.minos.checker.interop.Accesses;
import io.minos.checker.interop.Recorded;
import io.minos.checker.model.named.Datum;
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
 * @param polled the messages that a successful operation polled, in their order
 * @param polledInVain those that a failed or indeterminate transaction polled; they were in the logs all the same
 * @param from the offset that a poll requested for each key; empty: the history does not say
 * @param offsets those that a {@code commit} commits, or that an {@code assign} found committed
 */
record LogOperation(Recorded recorded, List<Entry> sent, List<Entry> polled, List<Entry> polledInVain, boolean polls,
        Map<String, Long> from, Map<String, Long> offsets) {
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
        return new LogOperation(operation, List.of(), List.of(), List.of(), false, Map.of(), offsets(offsets));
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
        List<Entry> polled = new ArrayList<>();
        List<Entry> polledInVain = new ArrayList<>();
        boolean polls = false;
        boolean completed = operation.ok() || operation.answered() instanceof Datum.Items;
        for (Datum micro : (completed ? operation.answer() : operation.asked()).itemsOrNone()) {
            List<Datum> part = micro.itemsOrNone();
            String f = part.isEmpty() ? "" : part.get(0).toString();
            if (f.equals("send") && part.size() == 3) {
                Datum value = part.get(2);
                boolean placed = value instanceof Datum.Items pair && pair.items().size() == 2;
                sent.add(entry(part.get(1).toString(), placed ? value : Datum.of(Datum.NIL, value)));
            } else if (f.equals("poll")) {
                polls = true;
                if (operation.ok() && part.size() > 1) addPolled(part.get(1), polled);
                if (!operation.ok() && part.size() > 1) addPlaced(part.get(1), polledInVain);
            } else {
                throw new IllegalArgumentException(part
                        + " is not part of an operation on logs: it is [send key value] or [poll]");
            }
        }
        List<List<Datum>> request = Accesses.micros(operation.asked());
        boolean namesOffsets = polls && request.size() == 1 && request.get(0).size() == 2;
        Map<String, Long> from = namesOffsets ? offsets(request.get(0).get(1)) : Map.of();
        return new LogOperation(operation, sent, polled, polledInVain, polls, from, Map.of());
    }

    /** A completion that is not ok may repeat its request, so only pairs of an offset and a message count. */
    private static void addPlaced(Datum logs, List<Entry> into) {
        if (!(logs instanceof Datum.Fields byKey)) return;
        byKey.fields().forEach((key, messages) -> {
            if (!(messages instanceof Datum.Items pairs)) return;
            pairs.items().stream().filter(pair -> pair instanceof Datum.Items both && both.items().size() == 2)
                    .map(pair -> entry(key, pair)).filter(entry -> entry.offset() != null).forEach(into::add);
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
        return new Entry(key, pair.get(1).toString(), pair.get(0).equals(Datum.NIL) ? null
                : (Long) pair.get(0).number(0));
    }

    /** Returns whether each poll has a result. Maelstrom records none for a consumer that has no log to poll. */
    boolean hasPollResults() {
        return recorded.ok() && !recorded.answered().equals(Datum.NIL) && Accesses.micros(recorded.answered()).stream()
                .filter(Accesses::isMicroRead).allMatch(poll -> poll.size() > 1 && !poll.get(1).equals(Datum.NIL));
    }

    long index() {
        return recorded.index();
    }

    /** Returns whether the process gets other logs, or another position in them. */
    boolean assigns() {
        return recorded.f().equals("assign") || recorded.f().equals("subscribe");
    }

    /** Returns the keys of an assign or a subscribe. */
    Set<String> assigned() {
        return recorded.argument() instanceof Datum.Items keys
                ? keys.items().stream().map(Datum::toString).collect(Collectors.toSet()) : Set.of();
    }
}

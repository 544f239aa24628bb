package io.minos.checker.rule.watch;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.Changes.Change;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges the watches of a store without revisions, key by key. A value is written once, so an event identifies its
 * write. Real time orders the writes or, in a sequential store, the order of each client. Only keys of plain writes and
 * transactions are judged: a store may keep its sets, counters and locks in any form. Leased puts must arrive if
 * any of them did; their other events are not judged, since an expiry or a renewal may make some.
 */
final class UnversionedWatches {
    /** @param write null for a deletion, and for a value that several requests wrote */
    private record Delivery(
            WatchStream.Response response,
            WatchStream.WatchEvent event,
            @Nullable Operation write) {}

    /** A request to delete a key, whose event can only be between these two places among a stream's deliveries. */
    private record Deletion(Operation request, int after, int before) {}

    private record Successor(WatchStream stream, Delivery delivery) {}

    private final History history;
    private final Ruling ruling;
    private final long liveBoundNanos;
    /** The end of time while the run goes on, because what has not arrived may be held up by a fault. */
    private final long healedNanos;

    private final NavigableMap<String, List<Change>> changes = new TreeMap<>();
    private final Map<Kv, Change> leasedPuts = new LinkedHashMap<>();
    private final Set<String> areas = new HashSet<>();
    /** For each write, the event that followed its own in the first stream that has both. */
    private final Map<String, Successor> successors = new HashMap<>();
    /** When a store whose reads may be stale has certainly caught up; 0 for any other. */
    private final long settledNanos;

    private long events;
    private long due;

    UnversionedWatches(String check, History history, long liveBoundNanos) {
        this.history = history;
        this.liveBoundNanos = liveBoundNanos;
        this.healedNanos = history.notes(F.PHASE).isEmpty()
                ? Long.MAX_VALUE
                : EventIndex.of(history).allHealedNanos();
        this.ruling = new Ruling(
                check,
                "A watch delivers every change of a key that is made after it began, once, "
                        + "in the same order as all other watches, and in time.",
                history);
        for (Change change : Changes.of(history)) {
            Operation operation = change.operation();
            if (operation.action() instanceof LeaseAction.Put put) {
                leasedPuts.putIfAbsent(new Kv(put.key(), put.value()), change);
            }
            boolean plain = operation.action() instanceof Action.OfKey || operation.action() instanceof Action.Txn;
            if (!plain || operation.f().equals(F.ADD)) continue;
            changes.computeIfAbsent(change.key(), absent -> new ArrayList<>()).add(change);
            areas.add(ForeignWrites.area(change.key()));
        }
        if (history.watches().stream()
                .allMatch(stream -> leasedDeliveries(stream).isEmpty())) leasedPuts.clear();
        Guarantees guarantees = Guarantees.of(history);
        long quietNanos = history.operations().stream()
                .filter(one -> one.ofLoad() && !one.action().readOnly())
                .mapToLong(Operation::completedNanos)
                .reduce(EventIndex.of(history).allHealedNanos(), Math::max);
        this.settledNanos = guarantees.hasLinearizableReads()
                ? 0
                : quietNanos == Long.MAX_VALUE
                        ? quietNanos
                        : quietNanos + guarantees.settle().toNanos();
    }

    /** Returns whether the store promises that all nodes apply the same writes of a key in the same order. */
    static boolean haveOneOrder(History history) {
        return Guarantees.of(history).hasOneOrder();
    }

    CheckResult judge() {
        history.watches().forEach(this::judge);
        ruling.fact("streams", history.watches().size());
        ruling.fact("events", events);
        ruling.fact("eventsProvenAndExpected", due);
        ruling.noAnomalyFound();
        if (events == 0) {
            ruling.tooLittleLoad("no watcher received any change of a register");
        } else if (due == 0 && haveOneOrder(history)) {
            ruling.tooLittleLoad("no write was acknowledged while its key was watched");
        }
        return ruling.result(Quantity.of(events, "event") + " on "
                + Quantity.of(history.watches().size(), "stream")
                + ", without revisions: in order for each key, and none missing of " + due + " acknowledged writes");
    }

    private void judge(WatchStream stream) {
        if (WatchStream.MALFORMED.equals(stream.request().error())) {
            ruling.doubt(
                    "the adapter of watch #" + stream.request().index() + " printed something that is not an event");
        }
        String prefix = stream.watch().prefix();
        Map<String, List<Delivery>> byKey = new HashMap<>();
        for (WatchStream.Response response : stream.responses()) {
            for (WatchStream.WatchEvent event : response.events()) {
                String key = event.kv().key();
                if (!key.startsWith(prefix)) {
                    anomaly(
                            "filter",
                            stream,
                            key,
                            response,
                            "delivered a change of " + key + ", which it does not cover");
                } else if (areas.contains(ForeignWrites.area(key))) {
                    received(stream, response, event, byKey.computeIfAbsent(key, absent -> new ArrayList<>()));
                }
            }
        }
        Optional<WatchStream.Response> created = stream.responses().stream()
                .filter(WatchStream.Response::created)
                .findFirst();
        if (created.isEmpty() || !haveOneOrder(history)) return;
        WatchDelays delays = new WatchDelays(history, stream, liveBoundNanos, healedNanos);
        changes.subMap(prefix, prefix + Character.MAX_VALUE).forEach((key, ofKey) -> {
            List<Delivery> deliveries = byKey.getOrDefault(key, List.of());
            inOrder(stream, key, deliveries);
            explainDeletions(stream, key, ofKey, deliveries);
            ofKey.stream()
                    .filter(change -> change.operation().ok()
                            && change.operation().index() > created.get().index())
                    .forEach(change -> delivered(stream, change, deliveries, delays));
        });
        Map<String, List<Delivery>> leased = leasedDeliveries(stream);
        for (Change put : leasedPuts.values()) {
            if (put.key().startsWith(prefix)
                    && put.operation().ok()
                    && put.operation().index() > created.get().index()) {
                delivered(stream, put, leased.getOrDefault(put.key(), List.of()), delays);
            }
        }
    }

    private Map<String, List<Delivery>> leasedDeliveries(WatchStream stream) {
        Map<String, List<Delivery>> byKey = new HashMap<>();
        for (WatchStream.Response response : stream.responses()) {
            for (WatchStream.WatchEvent event : response.events()) {
                Change put = leasedPuts.get(new Kv(event.kv().key(), event.kv().value()));
                if (put == null || event.delete()) continue;
                byKey.computeIfAbsent(put.key(), absent -> new ArrayList<>())
                        .add(new Delivery(response, event, put.operation()));
            }
        }
        return byKey;
    }

    private void received(
            WatchStream stream, WatchStream.Response response, WatchStream.WatchEvent event, List<Delivery> before) {
        events++;
        String key = event.kv().key();
        String value = event.delete() ? null : event.kv().value();
        List<Operation> writers = changes.getOrDefault(key, List.of()).stream()
                .filter(change -> Objects.equals(change.value(), value)
                        && change.operation().index() < response.index())
                .map(Change::operation)
                .toList();
        if (writers.isEmpty()) {
            anomaly(
                    "phantom",
                    stream,
                    key,
                    response,
                    "delivered " + words(event) + ", which no request can have made by then");
        } else if (before.stream().filter(other -> other.event().equals(event)).count() >= writers.size()) {
            anomaly(
                    "unique",
                    stream,
                    key,
                    response,
                    "delivered " + words(event) + " more often than it was requested",
                    writers.get(0));
        } else {
            before.add(new Delivery(response, event, value != null && writers.size() == 1 ? writers.get(0) : null));
        }
    }

    private void inOrder(WatchStream stream, String key, List<Delivery> deliveries) {
        // The write that was requested last: of all, and of each client.
        Operation latest = null;
        Map<String, Operation> latestOfClient = new HashMap<>();
        Operation previous = null;
        for (Delivery delivery : deliveries) {
            Operation write = delivery.write();
            Operation later = write == null || isRealTime() ? latest : latestOfClient.get(write.process());
            if (write != null && later != null && precedes(write, later)) {
                anomaly(
                        "ordered",
                        stream,
                        key,
                        delivery.response(),
                        "delivered " + words(delivery.event()) + " after the event of #" + later.index()
                                + ", which was requested later",
                        write,
                        later);
            } else if (previous != null) {
                agrees(stream, key, previous, delivery);
            }
            if (write != null && (latest == null || write.index() > latest.index())) latest = write;
            if (write != null && (later == null || write.index() > later.index())) {
                latestOfClient.put(write.process(), write);
            }
            previous = write;
        }
    }

    private void inTime(WatchStream stream, Operation change, Delivery delivery, WatchDelays delays) {
        long waited = delays.overdueNanos(Math.max(change.completedNanos(), settledNanos), 0, delivery.response());
        if (waited == 0) return;
        anomaly(
                "live",
                stream,
                delivery.event().kv().key(),
                delivery.response(),
                "delivered " + words(delivery.event()) + " only after it was due for " + waited / 1_000_000
                        + " ms on a healthy node",
                change);
    }

    private boolean isRealTime() {
        return Guarantees.of(history).hasLinearizableReads();
    }

    /** Returns whether the store must apply one change before the other. */
    private boolean precedes(Operation one, Operation other) {
        if (one.completed() >= other.index()) return false;
        boolean plain = one.action() instanceof Action.OfKey && other.action() instanceof Action.OfKey;
        return isRealTime()
                || one.process().equals(other.process())
                        && (plain
                                || Guarantees.of(history)
                                        .isolation()
                                        .contains(ConsistencyModel.STRONG_SESSION_READ_UNCOMMITTED));
    }

    /**
     * Gives each deletion event a request of its own that can have taken effect at that place among the writes. Each
     * request fits a range of places, so it is best to take the one whose range ends first.
     */
    private void explainDeletions(WatchStream stream, String key, List<Change> ofKey, List<Delivery> deliveries) {
        List<Deletion> unused = ofKey.stream()
                .filter(change -> change.value() == null)
                .map(change -> deletion(change.operation(), deliveries))
                .sorted(Comparator.comparingInt(Deletion::before))
                .collect(Collectors.toCollection(ArrayList::new));
        if (unused.stream().anyMatch(deletion -> deletion.after() > deletion.before())) return; // writes out of order
        for (int i = 0; i < deliveries.size(); i++) {
            int place = i;
            Delivery delivery = deliveries.get(i);
            if (!delivery.event().delete()) continue;
            unused.stream()
                    .filter(one -> one.after() < place
                            && place < one.before()
                            && one.request().index() < delivery.response().index())
                    .findFirst()
                    .ifPresentOrElse(
                            unused::remove,
                            () -> anomaly(
                                    "phantom",
                                    stream,
                                    key,
                                    delivery.response(),
                                    "delivered " + words(delivery.event())
                                            + (place == 0
                                                    ? " first"
                                                    : " after "
                                                            + words(deliveries
                                                                    .get(place - 1)
                                                                    .event()))
                                            + ", where no request can have made it"));
        }
    }

    private Deletion deletion(Operation request, List<Delivery> deliveries) {
        int after = deliveries.size() - 1;
        while (after >= 0 && !isOf(deliveries.get(after), write -> precedes(write, request))) after--;
        int before = 0;
        while (before < deliveries.size() && !isOf(deliveries.get(before), write -> precedes(request, write))) before++;
        return new Deletion(request, after, before);
    }

    private void agrees(WatchStream stream, String key, Operation previous, Delivery delivery) {
        Successor other = successors.putIfAbsent(previous.index() + " " + key, new Successor(stream, delivery));
        if (other == null || other.delivery().event().equals(delivery.event())) return;
        anomaly(
                "contradiction",
                stream,
                key,
                delivery.response(),
                "delivered " + words(delivery.event()) + " next after the event of #"
                        + previous.index() + ", where watch #"
                        + other.stream().request().index() + " delivered "
                        + words(other.delivery().event()),
                previous,
                other.stream().request());
    }

    /** A deletion that found nothing makes no event, so it is due only after an event that shows the key to exist. */
    private void delivered(WatchStream stream, Change change, List<Delivery> deliveries, WatchDelays delays) {
        Operation operation = change.operation();
        List<Delivery> candidates = deliveries;
        if (change.value() == null) {
            int last = deliveries.size() - 1;
            while (last >= 0 && !isOf(deliveries.get(last), write -> precedes(write, operation))) last--;
            if (last < 0) return;
            candidates = deliveries.subList(last + 1, deliveries.size());
        }
        for (Delivery delivery : candidates) {
            if (change.value() == null
                    ? delivery.event().delete()
                    : change.value().equals(delivery.event().kv().value())) {
                if (change.value() != null) due++;
                inTime(stream, operation, delivery, delays);
                return;
            }
            if (change.value() == null && isOf(delivery, write -> precedes(operation, write))) break;
        }
        Optional<Delivery> later = candidates.stream()
                .filter(one -> isOf(one, write -> precedes(operation, write)))
                .findFirst();
        long waited = isRealTime()
                ? delays.overdueNanos(operation.completedNanos(), 0, null)
                : overdueAfterSettling(stream.request(), operation);
        if (later.isPresent()) {
            anomaly(
                    "reliable",
                    stream,
                    change.key(),
                    later.get().response(),
                    "delivered " + words(later.get().event()) + " without the earlier change #" + operation.index(),
                    operation);
        } else if (waited > 0) {
            anomaly(
                    "live",
                    stream,
                    change.key(),
                    null,
                    "had not delivered the change #" + operation.index() + " of " + change.key() + " after "
                            + waited / 1_000_000 + " ms on a healthy node",
                    operation);
        }
    }

    /** Returns for how long a change was due, if too long, or 0. A store with stale reads may lag until it settles. */
    private long overdueAfterSettling(Operation watch, Operation change) {
        long waited = watch.completedNanos()
                - Math.max(change.completedNanos(), EventIndex.of(history).allHealedNanos());
        return watch.ok() && watch.completedNanos() >= settledNanos && waited > liveBoundNanos ? waited : 0;
    }

    private static boolean isOf(Delivery delivery, Predicate<Operation> such) {
        return delivery.write() != null && such.test(delivery.write());
    }

    private static String words(WatchStream.WatchEvent event) {
        return event.delete()
                ? "the deletion of " + event.kv().key()
                : event.kv().toString();
    }

    private void anomaly(
            String kind,
            WatchStream stream,
            String key,
            WatchStream.@Nullable Response response,
            String what,
            Operation... others) {
        List<Operation> operations =
                Stream.concat(Stream.of(others), Stream.of(stream.request())).toList();
        long watch = stream.request().index();
        ruling.anomaly(
                kind,
                "Watch #" + watch + " " + what + ".",
                key,
                operations.stream().map(Operation::index).toList(),
                operations.stream().map(operation -> operation.describe() + ".").toList(),
                new Impossible(watch, response == null ? null : response.index(), null));
    }
}

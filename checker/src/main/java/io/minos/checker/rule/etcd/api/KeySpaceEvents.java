package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.OmittedFields;
import io.minos.checker.check.facts.Timeline;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WatchStream.WatchEvent;
import io.minos.checker.model.etcd.KeyValue;
import io.minos.checker.model.etcd.Request;
import io.minos.checker.rule.etcd.api.ReplayResult.KeyChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The events that the watches of one key space must get: the changes that its replay is certain of. Values are not
 * unique there, so an event is judged by its revision, and not by who wrote its value.
 */
public final class KeySpaceEvents {
    private final ReplayResult replay;
    private final RewrittenKeys rewritten;
    private final OmittedFields omitted;
    private final Timeline timeline;
    private final Map<Long, List<WatchEvent>> certain = new HashMap<>();
    /** The acknowledged calls that made a revision, by that revision. */
    private final Map<Long, ModelledCall> makers = new HashMap<>();
    /** By key and value, the first invocation that may have put it. */
    private final Map<List<String>, Long> firstPuts = new HashMap<>();

    public KeySpaceEvents(History history, KeySpaces.Space space) {
        replay = space.replay();
        omitted = OmittedFields.of(history);
        rewritten = new RewrittenKeys(space.calls());
        List<WatchStream> watches = history.watches().stream()
                .filter(watch -> watch.watch().binary() && watch.watch().prefix().startsWith(space.prefix())).toList();
        for (ModelledCall call : space.calls()) {
            if (call.call().madeRevision()) {
                makers.put(call.operation().revision(), call);
            }
            for (Request request : call.operation().failed() ? List.<Request>of() : call.request().leaves()) {
                if (request instanceof Request.Put put) {
                    firstPuts.putIfAbsent(List.of(put.key(), put.value()), call.operation().index());
                }
            }
        }
        timeline = new Timeline(history, proven(space.calls()), watches, event -> !rewritten.contains(event));
    }

    private List<Timeline.Known> proven(List<ModelledCall> calls) {
        NavigableMap<Long, Operation> proofs = proofs(calls);
        List<Timeline.Known> proven = new ArrayList<>();
        replay.changes().forEach((revision, changes) -> {
            certain.put(revision, changes.stream().map(change -> comparable(event(change, revision))).toList());
            Map.Entry<Long, Operation> proof = proofs.ceilingEntry(revision);
            for (WatchEvent event : certain.get(revision)) {
                if (proof != null && replay.isCertain(revision) && !rewritten.contains(event)) {
                    Kv kv = event.delete() ? null : event.kv();
                    proven.add(new Timeline.Known(event.kv().key(), revision, kv == null ? null : kv.value(), kv,
                            Timeline.Source.REPLAYED, proof.getValue().index(), proof.getValue().completedNanos(),
                            List.of()));
                }
            }
        });
        return proven;
    }

    /** Returns by revision the call that made it, or else the first call that was answered at it. */
    private static NavigableMap<Long, Operation> proofs(List<ModelledCall> calls) {
        NavigableMap<Long, Operation> proofs = new TreeMap<>();
        calls.stream().filter(call -> call.operation().ok())
                .sorted(Comparator.comparing((ModelledCall call) -> !call.call().madeRevision())
                        .thenComparingLong(call -> call.operation().completed()))
                .forEach(call -> proofs.putIfAbsent(call.operation().revision(), call.operation()));
        return proofs;
    }

    private WatchEvent event(KeyChange change, long revision) {
        Kv prev = change.before() == null ? null : kv(change.before());
        return change.after() == null
                ? new WatchEvent(true, new Kv(ByteText.abbreviate(change.key()), "", 0, revision, 0, 0), prev)
                : new WatchEvent(false, kv(change.after()), prev);
    }

    private Kv kv(KeyValue kv) {
        return new Kv(ByteText.abbreviate(kv.key()), ByteText.abbreviate(kv.value()), kv.create(), kv.mod(),
                omitted.hasVersion(kv.key()) ? kv.version() : 0, kv.lease());
    }

    /** Returns the event without the fields that the store omits. */
    public WatchEvent comparable(WatchEvent event) {
        return omitted.removedFrom(event);
    }

    public Timeline timeline() {
        return timeline;
    }

    /** Returns whether the event shows a state within a transaction; see {@link RewrittenKeys}. */
    public boolean isWithinTransaction(WatchEvent event) {
        return rewritten.contains(event);
    }

    /** Returns the transaction of two events of one revision, if it made the second one before the first. */
    public Optional<Operation> reversedBy(WatchEvent first, WatchEvent second) {
        return Optional.ofNullable(makers.get(first.revision())).filter(call -> {
            List<Request> requests = call.performed().stream().map(ModelledCall.Part::request).toList();
            OptionalInt earliest = places(requests, first).min();
            OptionalInt latest = places(requests, second).max();
            return earliest.isPresent() && latest.isPresent() && latest.getAsInt() < earliest.getAsInt();
        }).map(ModelledCall::operation);
    }

    /** Returns the places of the requests that can have made the event. */
    private static IntStream places(List<Request> requests, WatchEvent event) {
        String key = ByteText.expandOrKeep(event.kv().key());
        return IntStream.range(0, requests.size()).filter(i -> event.delete()
                ? requests.get(i) instanceof Request.DeleteRange delete && delete.range().contains(key)
                : requests.get(i) instanceof Request.Put put && put.key().equals(key));
    }

    /** Returns whether the replay knows what the event's revision changed. */
    public boolean isCertain(WatchEvent event) {
        return replay.isCertain(event.revision());
    }

    /** Returns the change of the event's key at its revision, with the previous value. */
    public Optional<WatchEvent> change(WatchEvent event) {
        return certain.getOrDefault(event.revision(), List.of()).stream()
                .filter(change -> change.kv().key().equals(event.kv().key())).findFirst();
    }

    /** Returns whether a call that began before this line may have put the value. */
    public boolean mayBeWritten(@Nullable Kv kv, long line) {
        if (kv == null) {
            return true;
        }
        List<String> put = List.of(ByteText.expandOrKeep(kv.key()), ByteText.expandOrKeep(kv.value()));
        return firstPuts.getOrDefault(put, Operation.NEVER) < line;
    }
}

package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.OmittedFields;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.KeySpace;
import io.minos.checker.model.etcd.KeyValue;
import io.minos.checker.model.etcd.Request;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Holds every version of a key that a response or a watch event showed. The replay looks ahead in it to place
 * indeterminate writes, and the check looks in it for the values of refused writes.
 */
final class KeySightings {
    /**
     * @param until the last revision at which the key is known to have been so
     * @param witness the first call or watch that showed it
     */
    record Sighting(KeyValue kv, long until, Operation witness) {}

    /** By key and mod revision. A deletion has version 0. */
    private final Map<String, NavigableMap<Long, Sighting>> byKey = new TreeMap<>();
    private final Map<Long, Set<String>> changedKeys = new HashMap<>();
    /** The revisions of the acknowledged puts of each key. */
    private final Map<String, NavigableSet<Long>> puts = new HashMap<>();
    private final Map<List<String>, Sighting> byValue = new HashMap<>();
    private final OmittedFields omitted;

    KeySightings(String space, List<ModelledCall> calls, List<WatchStream> watches, OmittedFields omitted) {
        this.omitted = omitted;
        for (ModelledCall call : calls) {
            for (ModelledCall.Part part : call.performed()) {
                long at = part.request() instanceof Request.Range range && range.revision() > 0
                        ? range.revision() : call.revisionBefore();
                shown(part.response()).stream().filter(kv -> kv.mod() > 0)
                        .forEach(kv -> add(omitted.existing(kv), at, call.operation()));
                if (part.request() instanceof Request.Put put) {
                    puts.computeIfAbsent(put.key(), absent -> new TreeSet<>()).add(call.operation().revision());
                }
            }
        }
        RewrittenKeys rewritten = new RewrittenKeys(calls);
        for (WatchStream stream : watches) {
            for (WatchStream.Response response : stream.responses()) {
                for (WatchStream.WatchEvent event : response.events()) {
                    if (event.kv().key().startsWith(space) && !rewritten.contains(event)) {
                        add(event, stream.request());
                    }
                }
            }
        }
    }

    private static List<KeyValue> shown(Answer response) {
        if (response instanceof Answer.Range range) {
            return range.kvs();
        }
        return response instanceof Answer.Put put ? Stream.ofNullable(put.prev()).toList()
                : response instanceof Answer.DeleteRange delete ? delete.prevs() : List.of();
    }

    private void add(WatchStream.WatchEvent event, Operation watch) {
        try {
            KeyValue kv = keyValue(omitted.removedFrom(event).kv());
            add(event.delete() ? kv : omitted.existing(kv), event.revision(), watch);
            if (event.prev() != null) {
                add(omitted.existing(keyValue(event.prev())), event.revision() - 1, watch);
            }
        } catch (IllegalArgumentException e) {
            // An event that is no ByteText is no evidence. The check of watches reports it.
        }
    }

    private static KeyValue keyValue(Kv kv) {
        return new KeyValue(ByteText.expand(kv.key()), ByteText.expand(kv.value()), kv.create(), kv.mod(), kv.version(),
                kv.lease());
    }

    private void add(KeyValue kv, long at, Operation witness) {
        Sighting sighting = new Sighting(kv, Math.max(at, kv.mod()), witness);
        byKey.computeIfAbsent(kv.key(), absent -> new TreeMap<>()).merge(kv.mod(), sighting, (one, other) ->
                new Sighting(one.kv(), Math.max(one.until(), other.until()), one.witness()));
        changedKeys.computeIfAbsent(kv.mod(), absent -> new TreeSet<>()).add(kv.key());
        if (kv.create() > 0) {
            changedKeys.computeIfAbsent(kv.create(), absent -> new TreeSet<>()).add(kv.key());
        }
        byValue.putIfAbsent(List.of(kv.key(), kv.value()), sighting);
    }

    /** Returns the first sighting of this value at this key. */
    Optional<Sighting> of(String key, String value) {
        return Optional.ofNullable(byValue.get(List.of(key, value)));
    }

    /** Returns whether some key was seen to have changed at this revision. */
    boolean provesChange(long revision) {
        return changedKeys.containsKey(revision);
    }

    /**
     * Returns false only if the request cannot have made this revision, whatever the keys were: it does not write a
     * key that changed then, or it writes only keys that did not.
     */
    boolean allowInAnyState(Request request, long revision) {
        Set<String> unexplained = new HashSet<>(changedKeys.getOrDefault(revision, Set.of()));
        boolean mayChange = false;
        for (Request part : request.leaves()) {
            if (part instanceof Request.Put put) {
                unexplained.remove(put.key());
                mayChange |= mayChange(put.key(), revision);
            } else if (part instanceof Request.DeleteRange delete) {
                unexplained.removeIf(delete.range()::contains);
                mayChange |= !delete.range().end().isEmpty() || mayChange(delete.range().key(), revision);
            } else if (!(part instanceof Request.Range)) {
                return true;
            }
        }
        return mayChange && unexplained.isEmpty();
    }

    private boolean mayChange(String key, long revision) {
        Map.Entry<Long, Sighting> last = byKey.getOrDefault(key, Collections.emptyNavigableMap()).floorEntry(revision);
        return last == null || last.getValue().until() < revision || last.getKey() == revision;
    }

    /** Returns whether the sightings allow that this revision turned one key space into the other. */
    boolean allow(KeySpace before, KeySpace after, long revision) {
        Set<String> changed = before.changedIn(after);
        return changed.containsAll(changedKeys.getOrDefault(revision, Set.of()))
                && changed.stream().allMatch(key -> allow(key, after.get(key), revision));
    }

    /**
     * Estimates how many indeterminate writes must still take effect to lead from this state to the next sighting of
     * each key. The result is empty if no writes can, because a key has the wrong create revision or version.
     */
    OptionalInt writesNeeded(KeySpace keys, long revision) {
        int needed = 0;
        for (Map.Entry<String, NavigableMap<Long, Sighting>> ofKey : byKey.entrySet()) {
            Map.Entry<Long, Sighting> last = ofKey.getValue().floorEntry(revision);
            Map.Entry<Long, Sighting> next = ofKey.getValue().higherEntry(revision);
            Optional<KeyValue> now = keys.get(ofKey.getKey());
            if (last != null && last.getValue().until() >= revision) {
                continue;
            } else if (next == null || next.getValue().kv().create() == 0 || next.getValue().kv().create() > revision) {
                needed += now.isPresent() ? 1 : 0;
                continue;
            }
            KeyValue then = next.getValue().kv();
            long missing = !omitted.hasVersion(then.key()) ? 0 : then.version() - 1 - now.map(KeyValue::version).orElse(0L)
                    - puts.getOrDefault(then.key(), Collections.emptyNavigableSet()).subSet(revision, false, then.mod(), false).size();
            if (now.isEmpty() || now.get().create() != then.create() || missing < 0 || missing >= then.mod() - revision) {
                return OptionalInt.empty();
            }
            needed += (int) missing;
        }
        return OptionalInt.of(needed);
    }

    private boolean allow(String key, Optional<KeyValue> now, long revision) {
        Map.Entry<Long, Sighting> last = byKey.getOrDefault(key, Collections.emptyNavigableMap()).floorEntry(revision);
        if (last == null || last.getValue().until() < revision) {
            return true;
        }
        KeyValue seen = last.getValue().kv();
        // A keys-only range shows no value.
        return seen.mod() == revision && seen.version() == now.map(omitted::existing).map(KeyValue::version).orElse(0L)
                && (seen.value().isEmpty() || seen.value().equals(now.map(KeyValue::value).orElse("")));
    }
}

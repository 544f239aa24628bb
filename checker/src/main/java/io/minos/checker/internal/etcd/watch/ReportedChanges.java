package io.minos.checker.internal.etcd.watch;

import io.minos.checker.internal.etcd.report.ReportedWatch.Update;
import io.minos.checker.interop.Recorded;
import io.minos.checker.model.named.Datum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the responses of a robustness report prove about each revision. etcd's own validation replays the members'
 * logs instead, which also have the indeterminate writes that no client saw.
 */
final class ReportedChanges {
    /** One branch of a transaction, with its puts and deletions in order. */
    record Branch(Recorded operation, List<Update> updates) {}

    /** @param proof null if only a watch shows it */
    record Proven(Update update, long revision, @Nullable Recorded proof) {
        @Override
        public String toString() {
            return update.at(revision);
        }
    }

    private record KeyAt(String key, long revision) {}

    private final Map<Long, Branch> acknowledged = new HashMap<>();
    /** The acknowledged revisions that no acknowledged revision follows directly. */
    private final NavigableSet<Long> lastAcknowledged = new TreeSet<>();
    private final Map<Update, List<Branch>> indeterminate = new HashMap<>();
    /** The revisions at which responses show each put of an indeterminate transaction. */
    private final Map<Update, Set<Long>> placed = new HashMap<>();
    private final Map<String, NavigableMap<Long, Proven>> byKey = new HashMap<>();
    private final NavigableMap<Long, List<Proven>> byRevision = new TreeMap<>();
    private final Map<KeyAt, Long> versions = new HashMap<>();
    private final Set<String> leasedKeys = new HashSet<>();
    /** The keys that a revision without an acknowledged transaction can have changed. */
    private final Set<String> uncertainKeys = new HashSet<>();

    ReportedChanges(List<Recorded> operations) {
        operations.stream().filter(one -> one.f().equals("txn") && !one.failed()).forEach(this::addTransaction);
        acknowledged.keySet().stream().filter(revision -> !acknowledged.containsKey(revision + 1))
                .forEach(lastAcknowledged::add);
        uncertainKeys.addAll(leasedKeys);
        for (Recorded operation : operations) {
            if (operation.ok() && operation.f().equals("range")) {
                addRead(operation, operation.asked(), operation.answered());
            } else if (operation.ok() && operation.f().equals("txn")) {
                List<Datum> requests = performed(operation);
                for (int i = 0; i < requests.size(); i++) {
                    addRead(operation, requests.get(i).field("request_range"), result(operation, i, "response_range"));
                }
            }
        }
    }

    private void addTransaction(Recorded operation) {
        if (!operation.ok()) {
            for (String name : List.of("success", "failure")) {
                List<Update> updates = new ArrayList<>();
                operation.asked().field(name).itemsOrNone().forEach(part -> update(part).ifPresent(updates::add));
                Branch branch = new Branch(operation, updates);
                for (Update update : updates) {
                    indeterminate.computeIfAbsent(update, absent -> new ArrayList<>()).add(branch);
                    uncertainKeys.add(update.key());
                }
            }
            return;
        }
        List<Datum> requests = performed(operation);
        List<Update> updates = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            boolean deleted = result(operation, i, "response_delete_range") instanceof Datum.Fields result
                    && result.field("deleted").number(0) > 0;
            update(requests.get(i)).filter(update -> deleted || update.value() != null).ifPresent(updates::add);
        }
        if (!updates.isEmpty() && operation.answered().field("header") instanceof Datum.Fields header) {
            long revision = header.field("revision").number(0);
            acknowledged.put(revision, new Branch(operation, updates));
            updates.forEach(update -> add(new Proven(update, revision, operation)));
        }
    }

    /** Returns the requests of the branch that an acknowledged transaction took; none if it was refused. */
    private static List<Datum> performed(Recorded txn) {
        String branch = txn.answered().field("succeeded").equals(Datum.NIL) ? "failure" : "success";
        return txn.answered().field("error").equals(Datum.NIL) ? txn.asked().field(branch).itemsOrNone() : List.of();
    }

    private static Datum result(Recorded txn, int place, String type) {
        List<Datum> results = txn.answered().field("responses").itemsOrNone();
        return place < results.size() ? results.get(place).field(type) : Datum.NIL;
    }

    private Optional<Update> update(Datum request) {
        if (request.field("request_put") instanceof Datum.Fields put) {
            if (put.field("lease").number(0) != 0) {
                leasedKeys.add(put.field("key").toString());
            }
            return Optional.of(new Update(put.field("key").toString(), put.field("value").toString()));
        }
        return request.field("request_delete_range") instanceof Datum.Fields delete
                ? Optional.of(new Update(delete.field("key").toString(), null)) : Optional.empty();
    }

    private void addRead(Recorded operation, Datum request, Datum response) {
        if (request.equals(Datum.NIL) || response.equals(Datum.NIL) || !request.field("keys_only").equals(Datum.NIL)) {
            return;
        }
        for (Datum kv : response.field("kvs").itemsOrNone()) {
            Update put = new Update(kv.field("key").toString(), kv.field("value").toString());
            long revision = kv.field("mod_revision").number(0);
            if (show(put, revision, operation, Long.MAX_VALUE)) {
                versions.put(new KeyAt(put.key(), revision), kv.field("version").number(0));
            }
        }
    }

    /**
     * Takes note of a change that a response shows, and returns true, unless no request can have made it.
     *
     * @param nanos when the response was received
     */
    boolean show(Update update, long revision, @Nullable Recorded proof, long nanos) {
        List<Branch> makers = makers(update, revision).stream()
                .filter(maker -> maker.operation().invokedNanos() <= nanos).toList();
        boolean byLease = update.value() == null && leasedKeys.contains(update.key())
                && !acknowledged.containsKey(revision);
        if (revision < 2 || makers.isEmpty() && !byLease) {
            return false;
        }
        Proven before = ofKey(update.key()).get(revision);
        if (before != null) {
            return before.update().equals(update);
        }
        int requests = makers(update, revision).size();
        if (update.value() != null && placed.getOrDefault(update, Set.of()).size() >= requests) {
            return false;
        }
        add(new Proven(update, revision, proof));
        if (makers.size() == 1 && !byLease) {
            // A deletion of the same branch may have found nothing to delete.
            makers.get(0).updates().stream().filter(other -> other.value() != null)
                    .forEach(put -> add(new Proven(put, revision, makers.get(0).operation())));
        }
        return true;
    }

    private void add(Proven change) {
        NavigableMap<Long, Proven> ofKey = byKey.computeIfAbsent(change.update().key(), absent -> new TreeMap<>());
        if (ofKey.putIfAbsent(change.revision(), change) == null) {
            byRevision.computeIfAbsent(change.revision(), absent -> new ArrayList<>()).add(change);
            if (!acknowledged.containsKey(change.revision())) {
                placed.computeIfAbsent(change.update(), absent -> new HashSet<>()).add(change.revision());
            }
        }
    }

    /** Returns the branches that can have made this change at this revision. */
    List<Branch> makers(Update update, long revision) {
        Branch known = acknowledged.get(revision);
        if (known == null) {
            return indeterminate.getOrDefault(update, List.of());
        }
        return known.updates().contains(update) ? List.of(known) : List.of();
    }

    boolean mayEndWithLease(Update update) {
        return update.value() == null && leasedKeys.contains(update.key());
    }

    /** Returns whether a revision without an acknowledged transaction can have deleted the key. */
    boolean mayVanish(String key) {
        return leasedKeys.contains(key) || indeterminate.containsKey(new Update(key, null));
    }

    NavigableMap<Long, Proven> ofKey(String key) {
        return byKey.getOrDefault(key, Collections.emptyNavigableMap());
    }

    NavigableMap<Long, List<Proven>> byRevision() {
        return byRevision;
    }

    /** Returns the version with which a read has shown the key at this mod revision, or 0. */
    long version(String key, long revision) {
        return versions.getOrDefault(new KeyAt(key, revision), 0L);
    }

    /** Returns the first revision from this one on that no acknowledged transaction made. */
    long firstUnacknowledged(long revision) {
        Long last = acknowledged.containsKey(revision) ? lastAcknowledged.ceiling(revision) : null;
        return last == null ? revision : last + 1;
    }

    Set<String> uncertainKeys() {
        return uncertainKeys;
    }
}

package io.minos.checker.internal.etcd.report;

import io.minos.checker.model.named.Datum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Narrows down which revisions the indeterminate transactions of an {@link EtcdReport} can have made. Without this, a
 * search tries every subset and order of them in each gap. A candidate is excluded only by a response of etcd itself.
 */
final class RevisionCandidates {
    /** A put, or with a null value a delete. */
    private record Change(String key, @Nullable String value) {}

    /** The revisions that acknowledged operations made. */
    private final Set<Long> owned = new HashSet<>();
    /** What reads and watches say that each revision changed. */
    private final Map<Long, Set<Change>> changes = new HashMap<>();
    /** For each key and mod revision, the highest revision at which the key was read with that mod revision. */
    private final Map<String, NavigableMap<Long, Long>> unchanged = new HashMap<>();
    /** How many operations of any outcome ask for each change. */
    private final Map<Change, Integer> writers = new HashMap<>();
    private final Map<Change, Long> seenAt = new HashMap<>();
    /** The revisions in the headers of responses. */
    private final NavigableSet<Long> named = new TreeSet<>(Set.of(1L));
    private @Nullable List<Long> gaps;
    private int indeterminate;

    void add(EtcdReportOperation operation) {
        Datum request = operation.request();
        Datum response = operation.response();
        for (String branch : List.of("success", "failure")) {
            changes(request.field(branch)).forEach(change -> writers.merge(change, 1, Integer::sum));
        }
        if (operation.type().equals("info")) indeterminate++;
        if (!operation.type().equals("ok") || response.field("header").equals(Datum.NIL)) return;
        long revision = response.field("header").field("revision").number(0);
        named.add(revision);
        long readAt = request.field("revision").number(revision);
        if (request.field("keys_only").equals(Datum.NIL)) addRead(response, readAt);
        for (Datum result : response.field("responses").itemsOrNone()) {
            Datum delete = result.field("response_delete_range");
            boolean deleted = !delete.equals(Datum.NIL) && delete.field("deleted").number(0) > 0;
            if (deleted || !result.field("response_put").equals(Datum.NIL)) owned.add(revision);
            // A read within a transaction may come before the transaction's own write of the key.
            if (!result.field("response_range").equals(Datum.NIL)) {
                addRead(result.field("response_range"), revision - 1);
            }
        }
    }

    private void addRead(Datum range, long revision) {
        for (Datum kv : range.field("kvs").itemsOrNone()) {
            long mod = kv.field("mod_revision").number(0);
            String key = kv.field("key").toString();
            addChange(mod, key, kv.field("value").toString());
            unchanged.computeIfAbsent(key, absent -> new TreeMap<>()).merge(mod, revision, Math::max);
        }
    }

    /** @param value null: the key was deleted */
    void addChange(long revision, String key, @Nullable String value) {
        changes.computeIfAbsent(revision, absent -> new HashSet<>()).add(new Change(key, value));
        if (value != null) seenAt.put(new Change(key, value), revision);
    }

    /** Returns the revisions that this indeterminate transaction can have made. To be called when all was added. */
    List<Long> of(Datum txn) {
        List<List<Change>> branches = List.of(changes(txn.field("success")), changes(txn.field("failure")));
        return gaps().stream().filter(revision -> branches.stream().anyMatch(each -> fits(each, revision))).toList();
    }

    /** The revisions without an acknowledged owner. One after all that responses name is as good as none. */
    private List<Long> gaps() {
        if (gaps == null) {
            // A longer gap has no explanation anyway, so a bogus revision in a response costs no time.
            gaps = named.stream().flatMap(revision -> LongStream.rangeClosed(revision, revision + indeterminate)
                    .boxed())
                    .filter(revision -> revision > 1 && revision <= named.last() && !owned.contains(revision))
                    .distinct().sorted().toList();
        }
        return gaps;
    }

    private boolean fits(List<Change> branch, long revision) {
        if (branch.isEmpty() || !branch.containsAll(changes.getOrDefault(revision, Set.of()))) return false;
        for (Change change : branch) {
            // A delete of a key that does not exist changes nothing, so it counts only if it stands alone.
            if (change.value() == null && branch.size() > 1) continue;
            Long seen = writers.get(change) == 1 ? seenAt.get(change) : null;
            Map.Entry<Long, Long> before =
                    unchanged.getOrDefault(change.key(), Collections.emptyNavigableMap()).lowerEntry(revision);
            if (seen != null && seen != revision || before != null && before.getValue() >= revision) return false;
        }
        return true;
    }

    private static List<Change> changes(Datum operations) {
        List<Change> all = new ArrayList<>();
        for (Datum operation : operations.itemsOrNone()) {
            if (operation.field("request_put") instanceof Datum.Fields put) {
                all.add(new Change(put.field("key").toString(), put.field("value").toString()));
            } else if (operation.field("request_delete_range") instanceof Datum.Fields delete) {
                all.add(new Change(delete.field("key").toString(), null));
            }
        }
        return all;
    }
}

package io.minos.verifier.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of a store that performs one request at a time: every version of every key, the leases, the revision and
 * the compactions. A compaction discards nothing here, because a member that lags may still serve the old revisions.
 */
public final class SequentialStore {
    /** The revision of a store that is new, as in etcd. */
    public static final long FIRST_REVISION = 1;

    /**
     * A lease that exists.
     *
     * @param ttlSeconds 0 if no response has said for how long the lease was granted
     * @param livesUntilNanos the time before which the lease must not expire
     */
    public record LiveLease(long ttlSeconds, long livesUntilNanos) {}

    /**
     * One change of a lease.
     *
     * @param lease null if the lease has ended
     * @param position the number of the step that made the change
     */
    public record LeaseVersion(long id, @Nullable LiveLease lease, int position, long operation) {}

    /** A state of the past, which has the changes up to a revision that were made before a step. */
    public record View(long revision, int position) {
        public static final View PRESENT = new View(Long.MAX_VALUE, Integer.MAX_VALUE);

        public static View ofRevision(long revision) {
            return new View(revision, Integer.MAX_VALUE);
        }

        boolean isPresent() {
            return revision == Long.MAX_VALUE && position == Integer.MAX_VALUE;
        }
    }

    private final Journal journal = new Journal();
    private final List<KeyVersion> log = new ArrayList<>();
    private final Map<String, List<KeyVersion>> versions = new HashMap<>();
    private final NavigableMap<String, List<KeyVersion>> sortedVersions = new TreeMap<>();
    private final NavigableMap<String, KeyEntry> present = new TreeMap<>();
    /** The step at which a fault has undone a version. */
    private final Map<KeyVersion, Integer> lostAt = new HashMap<>();
    /** The changes of each lease that were not lost, in order. */
    private final Map<Long, List<LeaseVersion>> leases = new HashMap<>();

    private final Map<Integer, LeaseVersion> leaseChanges = new HashMap<>();
    private final Map<Long, Map<String, KeyEntry>> attachedKeys = new HashMap<>();
    private final List<Long> compactions = new ArrayList<>(List.of(-1L));
    private long revision = FIRST_REVISION;

    /** @param keys every key that a request may write; all are absent at first */
    public SequentialStore(Collection<String> keys) {
        keys.forEach(key -> versions.put(key, new ArrayList<>()));
        sortedVersions.putAll(versions);
    }

    public Journal journal() {
        return journal;
    }

    public long revision() {
        return revision;
    }

    public void advanceTo(long next) {
        long old = revision;
        revision = next;
        journal.onUndo(() -> revision = old);
    }

    /** Returns all changes of all keys, in order. */
    public List<KeyVersion> log() {
        return Collections.unmodifiableList(log);
    }

    /** Returns all changes of a key, in order, with those that were lost. */
    public List<KeyVersion> versions(String key) {
        return Collections.unmodifiableList(versions.getOrDefault(key, List.of()));
    }

    /** Returns the keys of a span that a request may write, whether they exist or not. */
    public Set<String> keys(KeySpan span) {
        return span.within(sortedVersions).keySet();
    }

    /** Returns the change that determines a key in a view; null if there is none. */
    public @Nullable KeyVersion version(String key, View view) {
        List<KeyVersion> all = versions.getOrDefault(key, List.of());
        int end = view.isPresent()
                ? all.size()
                : countWhile(all, one -> one.revision() <= view.revision() && one.position() < view.position());
        while (end > 0 && isLost(all.get(end - 1), view)) end--;
        return end == 0 ? null : all.get(end - 1);
    }

    public @Nullable KeyEntry get(String key, View view) {
        KeyVersion version = version(key, view);
        return version == null ? null : version.entry();
    }

    /** Returns the keys of a span that exist in a view, in order. */
    public List<KeyEntry> range(KeySpan span, View view) {
        if (view.isPresent()) return new ArrayList<>(span.within(present).values());
        List<KeyEntry> entries = new ArrayList<>();
        for (String key : keys(span)) {
            KeyEntry entry = get(key, view);
            if (entry != null) entries.add(entry);
        }
        return entries;
    }

    public boolean isLost(KeyVersion version, View view) {
        return !lostAt.isEmpty() && lostAt.getOrDefault(version, Integer.MAX_VALUE) < view.position();
    }

    /** Returns the change of the same key that would count if this change and all later ones were lost. */
    public @Nullable KeyVersion beneath(KeyVersion version) {
        List<KeyVersion> all = versions(version.key());
        int end = countWhile(all, one -> one.position() < version.position());
        while (end > 0 && isLost(all.get(end - 1), View.PRESENT)) end--;
        return end == 0 ? null : all.get(end - 1);
    }

    void append(KeyVersion version) {
        journal.append(log, version);
        journal.append(versions.getOrDefault(version.key(), List.of()), version);
        show(version.key(), version.entry());
    }

    /** Undoes a change at a step, as if the change had never been made. Later changes of its key stay. */
    public void lose(KeyVersion version, int position) {
        journal.set(lostAt, version, position);
        show(version.key(), get(version.key(), View.PRESENT));
    }

    private void show(String key, @Nullable KeyEntry entry) {
        KeyEntry old = present.get(key);
        if (old != null && old.lease() != 0) journal.set(attached(old.lease()), key, null);
        if (entry != null && entry.lease() != 0) journal.set(attached(entry.lease()), key, entry);
        journal.set(present, key, entry);
    }

    private Map<String, KeyEntry> attached(long lease) {
        return attachedKeys.computeIfAbsent(lease, absent -> new HashMap<>());
    }

    public Set<String> keysOf(long lease) {
        return Set.copyOf(attached(lease).keySet());
    }

    public @Nullable LiveLease lease(long id) {
        LeaseVersion last = leaseVersion(id, 0);
        return last == null ? null : last.lease;
    }

    /** Returns the last change of a lease, or the one that lies so many changes before it; null if there is none. */
    public @Nullable LeaseVersion leaseVersion(long id, int depth) {
        List<LeaseVersion> all = leases.getOrDefault(id, List.of());
        return depth < all.size() ? all.get(all.size() - 1 - depth) : null;
    }

    /** Returns what a step has done to a lease; null if it has changed none. */
    public @Nullable LeaseVersion leaseChangeOf(int position) {
        return leaseChanges.get(position);
    }

    void append(LeaseVersion version) {
        journal.append(leases.computeIfAbsent(version.id, absent -> new ArrayList<>()), version);
        journal.set(leaseChanges, version.position, version);
    }

    /** Undoes the last change of a lease. */
    public void loseLeaseChange(long id) {
        List<LeaseVersion> all = leases.getOrDefault(id, List.of());
        LeaseVersion last = all.removeLast();
        journal.onUndo(() -> all.add(last));
    }

    /** Returns the revision of the last compaction; -1 if there was none, as in etcd. */
    public long compactRevision() {
        return compactions.get(compactions.size() - 1);
    }

    public boolean wasCompactedAt(long compactRevision) {
        return Collections.binarySearch(compactions, compactRevision) >= 0;
    }

    public void compact(long compactRevision) {
        journal.append(compactions, compactRevision);
    }

    /** Returns the length of the prefix whose elements pass a test, which no later element may pass. */
    public static <E> int countWhile(List<E> list, Predicate<E> test) {
        int low = 0;
        int high = list.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (test.test(list.get(middle))) low = middle + 1;
            else high = middle;
        }
        return low;
    }
}

package io.minos.nemesis.disk.crash;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Follows a data directory through its events, and knows which changes are not durable yet. It does no I/O. */
final class PageCache {
    /** By default Linux looks every 5 s for data that has been dirty for 30 s, and writes it back. */
    private static final long WRITEBACK_NANOS = Duration.ofSeconds(35).toNanos();

    private static final int UNNAMED_MAX = 16;

    private Inode root = new Inode(-1, new FileAttributes(FileAttributes.DIRECTORY | 0x1ed, 0, 0, ""));
    private final Map<Long, Inode> inodes = new HashMap<>();
    private final Set<UnsyncedChange> unsynced = new LinkedHashSet<>();
    private final Deque<EntryChange> unsyncedEntries = new ArrayDeque<>();
    /** The latest files without a name. One that is forgotten and then gets a name has changed unseen. */
    private final Deque<Inode> unnamed = new ArrayDeque<>();
    /** The unsynced changes in their order, with some committed ones between them. */
    private final Deque<UnsyncedChange> latest = new ArrayDeque<>();
    /** When each path last had a change that the recorder could not describe, until that change is written back. */
    private final Map<String, Long> undescribed = new HashMap<>();

    private long ext4CommitNanos = Long.MIN_VALUE;

    /** Returns the time of the newest change that is not durable. */
    OptionalLong newestUnsyncedNanos() {
        return latest.isEmpty() ? OptionalLong.empty() : OptionalLong.of(latest.getLast().nanos);
    }

    /** Returns the time up to which ext4 would have committed its journal, which all of its files share. */
    long ext4CommitNanos() {
        return ext4CommitNanos;
    }

    /** Returns the changes that a crash at this time may undo, oldest first. */
    List<UnsyncedChange> unsynced(long nanos) {
        writeBack(nanos - WRITEBACK_NANOS);
        return List.copyOf(unsynced);
    }

    /** Returns the paths with changes that a crash at this time might undo, if the recorder had described them. */
    Set<String> undescribed(long nanos) {
        writeBack(nanos - WRITEBACK_NANOS);
        return Set.copyOf(undescribed.keySet());
    }

    void apply(DiskEvent event) {
        writeBack(event.nanos() - WRITEBACK_NANOS);
        if (event.kind() == DiskEvent.Kind.UNSEEN) {
            undescribed.put(event.path(), event.nanos());
        }
        switch (event.kind()) {
            case CREATE, LINK ->
                name(event.path()).ifPresentOrElse(name -> create(event, name), () -> createRoot(event));
            case RENAME, EXCHANGE, REMOVE -> move(event);
            case UNNAMED -> addUnnamed(event);
            case SYNC_ALL -> savedBy(event, unsynced).forEach(this::commit);
            default ->
                (event.inode() == 0 ? find(event.path()) : Optional.ofNullable(inodes.get(event.inode())))
                        .ifPresent(file -> apply(event, file));
        }
    }

    private void apply(DiskEvent event, Inode file) {
        switch (event.kind()) {
            case WRITE, CONTENT ->
                write(
                        event,
                        file,
                        file.cached.overwritten(event.offset(), event.data()),
                        event.offset() + event.data().limit());
            case RESIZE -> resize(event, file);
            case INDIRECT -> file.indirect = true;
            case SET_ATTRIBUTE, REMOVE_ATTRIBUTE -> {
                file.cachedExtended = ExtendedAttributes.after(event, file.cachedExtended);
                add(new EntryChange(event, file, Map.of()));
            }
            // The change may have been synced, so the comparison with the real file must not take it for a mapped one.
            case UNSEEN -> file.indirect = false;
            default -> sync(event, file);
        }
    }

    /** Returns those of the changes that preceded the start of a sync. */
    private static <T extends UnsyncedChange> List<T> savedBy(DiskEvent sync, Collection<T> changes) {
        List<T> saved = new ArrayList<>(changes);
        saved.removeIf(change -> change.nanos > sync.beganNanos());
        return saved;
    }

    /** Returns the time of the oldest change of the file that a sync is for; empty if it has nothing to save. */
    OptionalLong dirtySince(DiskEvent sync) {
        Inode file = inodes.get(sync.inode());
        Stream<? extends UnsyncedChange> changes = file == null
                ? unsynced.stream().limit(1)
                : Stream.concat(
                        file.unsynced.stream().limit(1),
                        unsyncedEntries.stream()
                                .filter(change ->
                                        (change.file.equals(file) && !change.journaled) || change.belongsTo(file)));
        return changes.mapToLong(change -> change.nanos).findFirst();
    }

    /** Makes the changes durable that are older than this time. */
    void writeBack(long nanos) {
        undescribed.values().removeIf(changed -> nanos - changed > 0);
        while (!unsynced.isEmpty() && nanos - unsynced.iterator().next().nanos > 0) {
            commit(unsynced.iterator().next());
        }
    }

    private void commit(UnsyncedChange change) {
        unsynced.remove(change);
        if (change instanceof EntryChange entry) {
            unsyncedEntries.remove(entry);
        }
        change.commit();
        change.committed = true;
        while (!latest.isEmpty() && latest.getLast().committed) latest.removeLast();
        while (!latest.isEmpty() && latest.getFirst().committed) latest.removeFirst();
    }

    private Optional<Inode> find(String path) {
        return path.isEmpty()
                ? Optional.of(root)
                : name(path).map(name -> name.directory().cachedEntries.get(name.name()));
    }

    private Optional<EntryChange.Name> name(String path) {
        int slash = path.lastIndexOf('/');
        return path.isEmpty()
                ? Optional.empty()
                : find(path.substring(0, Math.max(0, slash)))
                        .map(directory -> new EntryChange.Name(directory, path.substring(slash + 1)));
    }

    private void create(DiskEvent event, EntryChange.Name name) {
        if (find(event.path()).filter(file -> file.number == event.inode()).isPresent()) {
            return; // Two threads have raced to create it.
        }
        if (event.kind() == DiskEvent.Kind.CREATE) {
            inodes.put(event.inode(), newInode(event));
        }
        Optional<Inode> file = Optional.ofNullable(inodes.get(event.inode()));
        file.ifPresent(known -> add(new EntryChange(event, known, Map.of(name, file))));
    }

    /** The directory above the data directory does not lose power, so this creation is durable at once. */
    private void createRoot(DiskEvent event) {
        if (event.path().isEmpty() && root.number != event.inode()) {
            root = newInode(event);
            inodes.put(event.inode(), root);
        }
    }

    private static Inode newInode(DiskEvent event) {
        return new Inode(
                event.inode(),
                new FileAttributes(
                        event.data().getInt(0),
                        event.data().getInt(4),
                        event.data().getInt(8),
                        event.other()));
    }

    /** The recorder repeats the event for as long as the file is empty. */
    private void addUnnamed(DiskEvent event) {
        Inode known = inodes.get(event.inode());
        if (known == null || known.parent != null || known.cached.size() > 0) {
            unnamed.add(newInode(event));
            inodes.put(event.inode(), unnamed.getLast());
        }
        if (unnamed.size() > UNNAMED_MAX) {
            unnamed.remove();
        }
    }

    private void move(DiskEvent event) {
        Optional<Inode> file = find(event.path());
        Optional<EntryChange.Name> to = name(event.other());
        Optional<Inode> replaced = to.flatMap(name -> find(event.other()));
        if (file.isEmpty() || file.equals(replaced) || event.path().isEmpty()) {
            return;
        }
        Map<EntryChange.Name, Optional<Inode>> entries = new LinkedHashMap<>();
        entries.put(name(event.path()).orElseThrow(), replaced.filter(any -> event.kind() == DiskEvent.Kind.EXCHANGE));
        to.ifPresent(name -> entries.put(name, file));
        var change = new EntryChange(event, file.get(), entries);
        if (change.replaces && event.kind() == DiskEvent.Kind.RENAME) {
            change.file.unsynced.stream()
                    .filter(write -> write.appends)
                    .forEach(write -> write.flushedBy = Optional.of(change));
        }
        add(change);
    }

    private void add(EntryChange change) {
        change.applyTo(directory -> directory.cachedEntries);
        change.entries.forEach((name, file) -> file.ifPresent(moved -> moved.parent = name.directory()));
        unsynced.add(change);
        unsyncedEntries.add(change);
        latest.add(change);
    }

    private void add(DataChange change) {
        change.applyTo(change.file.cached, change.sectors.keySet());
        change.file.unsynced.add(change);
        unsynced.add(change);
        latest.add(change);
    }

    private void write(DiskEvent event, Inode file, NavigableMap<Long, byte[]> sectors, long end) {
        if (event.kind() == DiskEvent.Kind.CONTENT && end <= file.cached.size()) {
            sectors.entrySet().removeIf(sector -> Arrays.equals(sector.getValue(), file.cached.get(sector.getKey())));
        }
        if (!file.failed.isEmpty()) { // A write makes all of its page dirty again.
            for (long sector : List.copyOf(sectors.keySet())) {
                long first = sector - sector % Sectors.PER_PAGE;
                file.failed
                        .subSet(first, first + Sectors.PER_PAGE)
                        .forEach(failed -> sectors.putIfAbsent(failed, file.cached.get(failed)));
            }
        }
        if (!sectors.isEmpty()) {
            add(new DataChange(event, file, Math.max(end, file.cached.size()), sectors));
            file.failed.removeAll(sectors.keySet());
        }
    }

    private void resize(DiskEvent event, Inode file) {
        if (event.length() != file.cached.size()) {
            add(new DataChange(event, file, event.length(), new TreeMap<>()));
            file.failed
                    .tailSet((event.length() + Sectors.BYTES - 1) / Sectors.BYTES)
                    .clear();
        }
    }

    private void sync(DiskEvent event, Inode file) {
        boolean fails = event.kind() == DiskEvent.Kind.FAILED_SYNC;
        boolean savesInode = event.kind() == DiskEvent.Kind.FSYNC || file.isDirectory();
        long size = file.durable.size();
        List<DataChange> changes = savedBy(event, file.unsynced);
        long page = (long) Sectors.PER_PAGE * Sectors.BYTES;
        long from = event.offset() / page * Sectors.PER_PAGE;
        long to = (event.offset() + event.length() + page - 1) / page * Sectors.PER_PAGE;
        // An append outside the sync's range has no blocks yet, so the journal knows nothing of it.
        long lastAppendNanos = changes.stream()
                .filter(change ->
                        change.appends && !change.sectors.subMap(from, to).isEmpty())
                .mapToLong(change -> change.nanos)
                .max()
                .orElse(Long.MIN_VALUE);
        syncSectors(file, changes, from, to, fails);
        if (fails) {
            return;
        }
        // The journal is committed up to the file's last change that the sync needs. An append allocates only now,
        // but one within the last block has journaled its size at once.
        long lastBlockEnd = (size + page - 1) / page * page;
        boolean allocates = file.durable.size() > lastBlockEnd
                && changes.stream().anyMatch(change -> change.appends && change.end > lastBlockEnd);
        long commitNanos = file.isDirectory() || allocates
                ? event.beganNanos()
                : changes.stream()
                        .filter(change -> change.resizes)
                        .mapToLong(change -> change.nanos)
                        .reduce(file.durable.size() > size ? lastAppendNanos : Long.MIN_VALUE, Math::max);
        // An overwrite journals its time only if the coarse clock has moved on, so its commit is merely likely.
        ext4CommitNanos = (savesInode ? changes : List.<DataChange>of())
                .stream().mapToLong(change -> change.nanos).reduce(Math.max(ext4CommitNanos, commitNanos), Math::max);
        commitJournal(event, file, commitNanos);
        if (savesInode) {
            withPrerequisites(change -> change.nanos <= event.beganNanos() && change.belongsTo(file))
                    .forEach(this::commit);
        }
    }

    /** Marks the changes of entries that the sync of this file saves on a file system with a journal. */
    private void commitJournal(DiskEvent sync, Inode file, long commitNanos) {
        Set<Inode> path = new HashSet<>();
        Inode above = file;
        while (above != null && path.add(above)) {
            above = above.parent;
        }
        boolean saved = false; // A journal saves a change together with all earlier ones.
        Iterator<EntryChange> newestFirst = unsyncedEntries.descendingIterator();
        while (newestFirst.hasNext()) {
            EntryChange change = newestFirst.next();
            if (change.journaled) {
                return;
            }
            boolean isOwn = change.file.equals(file) && (change.creates || sync.kind() == DiskEvent.Kind.FSYNC);
            saved |= (isOwn && change.nanos <= sync.beganNanos())
                    || (change.nanos <= commitNanos && (path.contains(change.file) || change.belongsTo(file)));
            change.journaled = saved;
        }
    }

    /** Any sync saves the file's resizes, which thereby overtake the writes outside the range. */
    private void syncSectors(Inode file, List<DataChange> changes, long from, long to, boolean fails) {
        for (DataChange change : changes) {
            if (!fails
                    && !change.sectors.isEmpty()
                    && from <= change.sectors.firstKey()
                    && change.sectors.lastKey() < to) {
                commit(change);
                change.sectors.clear();
                continue;
            }
            Set<Long> covered = change.sectors.subMap(from, to).keySet();
            if (fails) {
                covered.stream()
                        .filter(sector -> sector * Sectors.BYTES < file.cached.size())
                        .forEach(file.failed::add);
            } else {
                change.applyTo(file.durable, covered);
            }
            covered.clear();
            if (change.resizes) {
                file.unsynced.stream()
                        .takeWhile(earlier -> !earlier.equals(change))
                        .forEach(earlier -> earlier.truncate(change.size));
            }
            if (change.sectors.isEmpty()) {
                commit(change);
            }
        }
    }

    /** Returns the selected changes and those that have to reach the disk before them, oldest first. */
    private Deque<EntryChange> withPrerequisites(Predicate<EntryChange> selected) {
        Deque<EntryChange> needed = new ArrayDeque<>();
        Set<Object> keys = new HashSet<>();
        boolean all = false;
        Iterator<EntryChange> newestFirst = unsyncedEntries.descendingIterator();
        while (newestFirst.hasNext()) {
            EntryChange change = newestFirst.next();
            if (all || selected.test(change) || (!keys.isEmpty() && !Collections.disjoint(keys, change.keys()))) {
                needed.addFirst(change);
                keys.addAll(change.keys());
                all |= change.followsAll();
            }
        }
        return needed;
    }

    /** Returns the files that the node sees, by path. */
    NavigableMap<String, Inode> files() {
        return files(directory -> directory.cachedEntries);
    }

    NavigableMap<String, Inode> files(Function<Inode, Map<String, Inode>> entries) {
        NavigableMap<String, Inode> files = new TreeMap<>(Map.of("", root));
        for (var next = files.firstEntry(); next != null; next = files.higherEntry(next.getKey())) {
            String prefix = next.getKey().isEmpty() ? "" : next.getKey() + "/";
            entries.apply(next.getValue()).forEach((name, file) -> files.put(prefix + name, file));
        }
        return files;
    }

    /** Forgets the files that no crash can bring back, and returns about how much memory the others take. */
    long prune() {
        Set<Inode> reachable = new HashSet<>(files().values());
        reachable.addAll(files(directory -> directory.durableEntries).values());
        unsyncedEntries.forEach(change -> reachable.add(change.file));
        reachable.addAll(unnamed);
        inodes.values().retainAll(reachable);
        return reachable.stream().mapToLong(file -> file.cached.storedBytes()).sum()
                + unsynced.stream()
                                .mapToLong(change -> change instanceof DataChange data ? data.sectors.size() : 1)
                                .sum()
                        * Sectors.BYTES;
    }

    /**
     * Compares this model with the real files of a stopped node. A change that no event explains may have been
     * synced, so it counts as durable, and so does whatever it might depend on.
     *
     * @return the paths with such changes
     */
    Set<String> reconcile(DiskImage real, long nanos) {
        NavigableMap<String, Inode> known = files();
        Set<String> unseen = new TreeSet<>(known.keySet());
        unseen.addAll(real.files().keySet());
        unseen.removeIf(path -> known.containsKey(path)
                && real.files().containsKey(path)
                && known.get(path).number == real.files().get(path).inode());
        if (!unseen.isEmpty()) {
            adoptEntries(real);
        }
        real.files().forEach((path, found) -> {
            Inode file = find(path).orElseThrow();
            file.attributes = found.attributes();
            if (!found.extended().equals(file.cachedExtended)) {
                unseen.add(path);
                withPrerequisites(change -> change.belongsTo(file)).forEach(this::commit);
                file.cachedExtended = found.extended();
                file.durableExtended = found.extended();
            }
            if (file.indirect && found.content().size() >= file.cached.size()) {
                NavigableMap<Long, byte[]> changed = found.content().differenceFrom(file.cached);
                if (found.content().size() > file.cached.size()) {
                    long last = (found.content().size() - 1) / Sectors.BYTES;
                    changed.put(last, found.content().get(last));
                }
                write(
                        DiskEvent.of(DiskEvent.Kind.CONTENT, nanos, path),
                        file,
                        changed,
                        found.content().size());
            } else if (!found.content().isSameAs(file.cached)) {
                unseen.add(path);
                List.copyOf(file.unsynced).forEach(this::commit);
                withPrerequisites(change -> change.file.equals(file) || change.file.isDirectory())
                        .forEach(this::commit);
                file.failed.clear();
                file.cached = found.content().copy();
                file.durable = found.content().copy();
            }
            file.indirect = false;
        });
        return unseen;
    }

    private void adoptEntries(DiskImage real) {
        List.copyOf(unsyncedEntries).forEach(this::commit);
        real.files().forEach((path, found) -> {
            Inode file = inodes.computeIfAbsent(found.inode(), number -> new Inode(number, found.attributes()));
            file.cachedEntries.clear();
            file.durableEntries.clear();
            name(path)
                    .ifPresentOrElse(
                            name -> {
                                file.parent = name.directory();
                                name.directory().cachedEntries.put(name.name(), file);
                                name.directory().durableEntries.put(name.name(), file);
                            },
                            () -> root = file);
        });
    }
}

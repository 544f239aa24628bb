package io.minos.nemesis.disk.crash;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Everything that a node did to its files in one run, from which the crash states of any moment can be built. */
public final class DiskJournal {
    /**
     * One call of the node. A sync has the time of its end.
     *
     * @param text such as "rename of a to b"
     * @param rank 0 for the calls by which stores commit (renames, syncs and resizes), 1 for creations and removals,
     *     and 2 for writes
     * @param exposedNanos for a sync, how long the oldest change of its file had been unsynced; otherwise 0
     * @param unsyncedNanos the time of the newest change of any file that was unsynced just before the call
     */
    public record Call(long nanos, String text, int rank, long exposedNanos, OptionalLong unsyncedNanos) {}

    private record Step(long nanos, Consumer<PageCache> change) {}

    private final String node;
    private final List<Step> steps = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final Set<String> unseen = new TreeSet<>();
    private final Set<String> indirect = new TreeSet<>();
    private DiskImage last = new DiskImage(new TreeMap<>());
    private long bytes;

    DiskJournal(String node) {
        this.node = node;
    }

    /** @param before the files just before the event */
    void add(DiskEvent event, PageCache before) {
        OptionalLong dirtySince = event.kind().saves() ? before.dirtySince(event) : OptionalLong.of(event.nanos());
        long nanos = addStep(event.nanos(), cache -> cache.apply(event));
        bytes += event.data().limit();
        if (event.kind() == DiskEvent.Kind.INDIRECT) {
            indirect.add(event.path());
        } else if (event.kind() == DiskEvent.Kind.UNSEEN) {
            unseen.add(event.path());
        } else if (dirtySince.isPresent() && event.kind() != DiskEvent.Kind.UNNAMED) {
            calls.add(new Call(
                    nanos,
                    event.call(),
                    switch (event.kind()) {
                        case WRITE, CONTENT -> 2;
                        case CREATE, LINK, REMOVE -> 1;
                        default -> 0;
                    },
                    event.nanos() - dirtySince.getAsLong(),
                    before.newestUnsyncedNanos()));
        }
    }

    /** Adds the real files of the stopped node. */
    void add(DiskImage real, long nanos, Set<String> changedUnseen) {
        if (!steps.isEmpty()) {
            unseen.addAll(changedUnseen);
        }
        // The node had its first files also while the other nodes were being started.
        addStep(steps.isEmpty() ? Long.MIN_VALUE : nanos, cache -> cache.reconcile(real, nanos));
        bytes += real.files().values().stream()
                .mapToLong(file -> file.content().storedBytes())
                .sum();
        last = real;
    }

    /** A creation is reported with the time at which its call began, which can precede the step before it. */
    private long addStep(long nanos, Consumer<PageCache> change) {
        long ordered = steps.isEmpty()
                ? nanos
                : Math.max(nanos, steps.get(steps.size() - 1).nanos() + 1);
        steps.add(new Step(ordered, change));
        return ordered;
    }

    long bytes() {
        return bytes;
    }

    public String node() {
        return node;
    }

    public List<Call> calls() {
        return Collections.unmodifiableList(calls);
    }

    /** Returns the files that changed without the recorder seeing how, and that are therefore wrong in its states. */
    public Set<String> unseen() {
        return Collections.unmodifiableSet(unseen);
    }

    /** Returns the files that are written through a mapping. Every state lacks their unsynced changes. */
    public Set<String> mapped() {
        return Collections.unmodifiableSet(indirect);
    }

    /** Lets the kernel write everything back at this time, so that no later state lacks an earlier change. */
    public void writeBackAt(long nanos) {
        steps.add(
                (int) steps.stream().takeWhile(step -> step.nanos() < nanos).count(),
                new Step(nanos, cache -> cache.apply(DiskEvent.of(DiskEvent.Kind.SYNC_ALL, nanos, ""))));
    }

    private PageCache before(long nanos) {
        var cache = new PageCache();
        steps.stream()
                .takeWhile(step -> step.nanos() < nanos)
                .forEach(step -> step.change().accept(cache));
        return cache;
    }

    /** Returns a state of the files after a crash just before this time. */
    public CrashedDisk crash(long nanos, CrashState state, boolean posix, RandomGenerator random) {
        CrashedDisk crashed = new CrashDraw(before(nanos), nanos, state, posix, random).draw();
        return crashed.with(crashed.image().withAttributesOf(last));
    }

    /** Returns the creations and renames of existing files that only a journal has saved by this time. */
    public List<String> savedWithoutDirectorySync(long nanos) {
        PageCache cache = before(nanos);
        Set<Inode> existing = new HashSet<>(cache.files().values());
        return cache.unsynced(nanos).stream()
                .filter(change -> change instanceof EntryChange entry
                        && entry.journaled
                        && entry.extended.isEmpty()
                        && existing.contains(entry.file))
                .map(UnsyncedChange::call)
                .toList();
    }
}

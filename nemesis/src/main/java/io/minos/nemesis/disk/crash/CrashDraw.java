package io.minos.nemesis.disk.crash;

import io.minos.checker.history.index.DroppedChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Draws one state of a disk after a crash. It does no I/O. */
final class CrashDraw {
    private final PageCache cache;
    private final long nanos;
    private final List<UnsyncedChange> changes;
    private final CrashState state;
    private final boolean posix;
    private final RandomGenerator random;
    /** The changes that reach the disk, each write with those of its sectors that do. */
    private final Map<UnsyncedChange, Set<Long>> kept = new HashMap<>();

    private final Map<Inode, Sectors> contents = new HashMap<>();
    private final Map<Inode, Map<String, Inode>> directories = new HashMap<>();
    private final Map<Inode, Map<String, String>> extended = new HashMap<>();
    private final List<DroppedChange> losses = new ArrayList<>();
    private final Set<String> droppedCalls = new HashSet<>();
    private final Set<Object> droppedKeys = new HashSet<>();
    private final Set<Inode> notResized = new HashSet<>();
    private final List<String> keptByExt4 = new ArrayList<>();

    /** @param posix whether only the sync of a directory saves its entries, which otherwise persist in any order */
    CrashDraw(PageCache cache, long nanos, CrashState state, boolean posix, RandomGenerator random) {
        this.cache = cache;
        this.nanos = nanos;
        this.posix = posix;
        this.random = random;
        changes = cache.unsynced(nanos);
        this.state =
                state == CrashState.TORN && changes.stream().noneMatch(CrashDraw::canTear) ? CrashState.PREFIX : state;
    }

    private static boolean canTear(UnsyncedChange change) {
        return change instanceof DataChange write && write.sectors.size() > 1;
    }

    private boolean isSaved(UnsyncedChange change) {
        return !posix && change instanceof EntryChange entry && entry.journaled;
    }

    CrashedDisk draw() {
        int end = state == CrashState.SUBSET ? random.nextInt(changes.size() + 1) : endOfPrefix();
        for (int i = 0; i < changes.size(); i++) {
            UnsyncedChange change = changes.get(i);
            boolean wanted = switch (state) {
                case NOTHING -> false;
                case PREFIX -> i < end;
                case TORN -> i <= end;
                case SUBSET -> posix || change instanceof DataChange ? random.nextBoolean() : i < end;
                case NAMES, ZEROS -> !(change instanceof DataChange data) || data.resizes;
                case DATA -> change instanceof DataChange;
                case EVERYTHING -> true;
            };
            if (change instanceof DataChange data) {
                decideData(data, wanted, (state == CrashState.TORN && i == end) || (canTear(data) && sometimes()));
            } else {
                decideEntry((EntryChange) change, wanted);
            }
        }
        NavigableMap<String, Inode> files = cache.files(this::entries);
        NavigableMap<String, DiskImage.Entry> image = new TreeMap<>();
        files.forEach((path, file) -> image.put(
                path,
                new DiskImage.Entry(
                        file.number,
                        file.attributes,
                        content(file),
                        extended.getOrDefault(file, file.durableExtended))));
        return new CrashedDisk(state, new DiskImage(image), dropped(files), droppedCalls, keptByExt4, losses);
    }

    /** A subset mixes all kinds of loss, as a real disk does. */
    private boolean sometimes() {
        return state == CrashState.SUBSET && random.nextInt(3) == 0;
    }

    /** Half of the prefixes end at the latest change, because a crash point is aimed at that one. */
    private int endOfPrefix() {
        int[] ends = IntStream.range(0, changes.size())
                .filter(i -> state == CrashState.TORN ? canTear(changes.get(i)) : !isSaved(changes.get(i)))
                .toArray();
        return ends.length == 0 ? 0 : ends[random.nextBoolean() ? ends.length - 1 : random.nextInt(ends.length)];
    }

    private Sectors content(Inode file) {
        return contents.computeIfAbsent(file, absent -> file.durable.copy());
    }

    private Map<String, Inode> entries(Inode directory) {
        return directories.computeIfAbsent(directory, absent -> new TreeMap<>(directory.durableEntries));
    }

    /** A write that follows a resize goes to blocks that the resize has freed or allocated, so it needs the resize. */
    private void decideData(DataChange change, boolean wanted, boolean torn) {
        if (wanted && !notResized.contains(change.file)) {
            Set<Long> sectors = torn ? tear(change) : change.sectors.keySet();
            change.applyTo(content(change.file), sectors);
            kept.put(change, sectors);
        } else if (change.resizes) {
            notResized.add(change.file);
        } else if (state == CrashState.ZEROS) {
            content(change.file).extendTo(change.size);
        } else if (!notResized.contains(change.file) && sometimes()) {
            // ext4 raises the size on the disk to the end of a write, or of a page that it writes back.
            long page = (long) Sectors.PER_PAGE * Sectors.BYTES;
            content(change.file)
                    .extendTo(
                            random.nextBoolean()
                                    ? Math.min(change.end, change.size)
                                    : random.nextLong(change.size / page + 1) * page);
        }
    }

    private Set<Long> tear(DataChange write) {
        List<Long> sectors = new ArrayList<>(write.sectors.keySet());
        if (random.nextBoolean()) {
            Collections.shuffle(sectors, new Random(random.nextLong()));
        }
        return new HashSet<>(sectors.subList(0, random.nextInt(1, sectors.size())));
    }

    private void decideEntry(EntryChange change, boolean wanted) {
        boolean possible = droppedKeys.isEmpty()
                || (posix && !change.followsAll() && Collections.disjoint(droppedKeys, change.keys()));
        if (isSaved(change) || (wanted && possible)) {
            change.applyTo(this::entries);
            change.extended.ifPresent(attributes -> extended.put(change.file, attributes));
            kept.put(change, Set.of());
        } else {
            droppedKeys.addAll(change.keys());
        }
    }

    /** Lists what the disk lacks, newest first. Writes to a lost file and temporary files are left out. */
    private List<String> dropped(Map<String, Inode> files) {
        List<String> lines = new ArrayList<>(failedWrites(files));
        files.forEach((path, file) -> file.failed.stream().limit(1).forEach(sector -> {
            losses.add(new DroppedChange("", DroppedChange.Kind.WRITE, path, "", sector * Sectors.BYTES, 1));
            droppedCalls.add(DiskEvent.of(DiskEvent.Kind.WRITE, 0, path).call());
        }));
        Map<Inode, Set<Long>> writtenLater = new HashMap<>();
        files.values().forEach(file -> writtenLater.put(file, new HashSet<>()));
        Map<Inode, List<String>> paths = new HashMap<>();
        files.forEach((path, file) ->
                paths.computeIfAbsent(file, first -> new ArrayList<>()).add(path));
        Set<Inode> existing = new HashSet<>(files.values());
        existing.addAll(cache.files().values());
        for (int i = changes.size() - 1; i >= 0; i--) {
            UnsyncedChange change = changes.get(i);
            String age = ", " + Math.max(0, (nanos - change.nanos) / 1_000_000) + " ms old";
            boolean isGone = change instanceof DataChange data
                    ? !writtenLater.containsKey(data.file)
                    : !existing.contains(((EntryChange) change).file) && !((EntryChange) change).replaces;
            if (isGone) {
                continue;
            }
            List<String> now = paths.getOrDefault(
                    change instanceof DataChange data ? data.file : ((EntryChange) change).file, List.of());
            if (change instanceof DataChange write && !write.resizes) {
                Set<Long> onDisk = Objects.requireNonNull(writtenLater.get(write.file));
                onDisk.addAll(kept.getOrDefault(write, Set.of()));
                var missing = new TreeSet<>(write.sectors.keySet());
                missing.removeIf(onDisk::contains);
                if (!missing.isEmpty()) {
                    if (missing.size() == write.sectors.size()) droppedCalls.add(write.call());
                    lines.add(withRemark(write.describe(missing), write)
                            + age
                            + noted(write.dropped(write.firstByte(missing), now)));
                }
            } else if (!kept.containsKey(change)) {
                droppedCalls.add(change.call());
                lines.add(withRemark("the " + change.call(), change) + age + noted(change.dropped(0, now)));
            }
        }
        return lines;
    }

    /** Notes a loss, and returns the end of its phrase, which names the file if its path has changed since. */
    private String noted(DroppedChange loss) {
        losses.add(loss);
        return loss.formerPath().isEmpty() ? "" : ", in the file that is now " + loss.pathAfterCrash();
    }

    /** Adds whether ext4 with its default options keeps a dropped change, although it does not guarantee that. */
    private String withRemark(String loss, UnsyncedChange change) {
        String remark;
        if (change instanceof DataChange write && !write.resizes) {
            remark = write.flushedBy
                    .filter(cause -> kept.containsKey(cause) || cause.committed)
                    .map(cause -> "ext4's auto_da_alloc would probably have kept")
                    .orElse("");
        } else if (change instanceof EntryChange entry && entry.journaled) {
            remark = "ext4 and XFS would have kept";
        } else {
            remark = change.nanos <= cache.ext4CommitNanos() ? "ext4 would probably have kept with a later sync" : "";
        }
        if (remark.isEmpty()) {
            return loss;
        }
        keptByExt4.add(loss + " (which " + remark + ")");
        return keptByExt4.get(keptByExt4.size() - 1);
    }

    static List<String> failedWrites(Map<String, Inode> files) {
        return files.entrySet().stream()
                .filter(file -> !file.getValue().failed.isEmpty())
                .map(file -> "the "
                        + DiskEvent.of(DiskEvent.Kind.WRITE, 0, file.getKey()).call() + " ("
                        + DataChange.bytes(
                                file.getValue().failed,
                                0,
                                file.getValue().cached.size())
                        + ") whose sync failed")
                .toList();
    }
}

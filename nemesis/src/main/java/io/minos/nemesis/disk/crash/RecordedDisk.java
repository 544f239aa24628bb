package io.minos.nemesis.disk.crash;

import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.process.FileWatch;
import io.minos.nemesis.process.ProcFs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One node's data directory through all of the node's lives, with what it has not synced. Thread-safe. */
public final class RecordedDisk {
    private static final long PRUNE_EVERY_BYTES = 8 << 20;

    private final NodeDisks disks;
    private final NodePaths paths;
    private final String node;
    private final long bytesMax;
    private final OutsideFiles outside;
    /** Guards the model, which the recorder's thread changes while another thread waits for the recorder. */
    private final Object lock = new Object();

    private PageCache cache = new PageCache();
    private @Nullable DiskJournal journal;
    private @Nullable String failure;
    private long bytesSincePruning;
    private long events;
    private OptionalLong setUpNanos = OptionalLong.empty();
    /** The changes before this time are durable, also those that the recorder has yet to report. */
    private OptionalLong durableUntilNanos = OptionalLong.empty();

    private @Nullable DiskRecorder recorder;
    /** The paths in which the model differed from the real files at the last comparison. */
    private Set<String> unexplained = Set.of();

    private List<String> unseen = List.of();
    private Optional<FileWatch> watch = Optional.empty();
    private boolean recording = true;
    private boolean recordsOneLife;
    private Optional<CrashedDisk> lastCrash = Optional.empty();

    /**
     * @param bytesMax how much data the model may hold
     * @param run the real path of the run directory
     */
    RecordedDisk(NodeDisks disks, NodePaths paths, String node, long bytesMax, Path run) {
        this.paths = paths;
        this.disks = disks;
        this.node = node;
        this.bytesMax = bytesMax;
        outside = new OutsideFiles(
                paths.volumes(node).get(0).resolveSibling(""), file -> paths.fromHere(node, file), run);
    }

    public OutsideFiles outside() {
        return outside;
    }

    /** Returns the command by which a node starts. Call {@link #beforeStart} and {@link #started} around it. */
    public synchronized List<String> command(List<String> command) throws IOException {
        return recording ? DiskRecorder.recorded(command, watch.isPresent()) : command;
    }

    /**
     * Lets the recorder serve a watch in the node's next life, since a process can have only one seccomp listener.
     *
     * @return false if that life is not recorded
     */
    public synchronized boolean serve(Optional<FileWatch> next) {
        watch = next;
        return recording;
    }

    /** Returns the Perl script that takes the place of {@link #command} in a container. It executes its arguments. */
    public synchronized String starter() throws IOException {
        stopAfterOneLife();
        return recording ? DiskRecorder.starter() : "exec { $ARGV[0] } @ARGV or die $!";
    }

    /** Notes what has changed while the node was down. Pages whose sync has failed leave the cache now. */
    public synchronized void beforeStart() throws IOException {
        stopAfterOneLife();
        if (!recording) {
            return;
        }
        finishRecorder();
        synchronized (lock) {
            if (failure != null) {
                return;
            }
            DiskImage real;
            try {
                real = reconcile();
            } catch (IOException e) {
                failure = e.getMessage(); // The node must start all the same, and the next power cut reports this.
                return;
            }
            if (!failedWrites().isEmpty()) {
                DiskImage evicted = draw(CrashState.EVERYTHING, false, new SplittableRandom(0))
                        .image();
                evicted.writeOver(real, directory());
                cache.files().values().forEach(file -> file.failed.clear());
                reconcile();
            }
        }
    }

    public synchronized void started(long pid) throws IOException {
        if (recording) {
            recorder = new DiskRecorder(
                    pid, paths.data(node), paths.volumes(node), disks::wrap, hasJournal(), this::accept, watch);
        }
    }

    private boolean hasJournal() {
        synchronized (lock) {
            return journal != null;
        }
    }

    /** Returns whether the recorder of the node's current life still runs. The node cannot write without it. */
    public synchronized boolean hasRecorder() {
        return recorder != null && recorder.isAlive();
    }

    /** A failure must not end the recorder, since the node cannot write without it. */
    private void accept(DiskEvent event) {
        synchronized (lock) {
            if (failure != null) {
                return;
            }
            try {
                follow(event);
            } catch (RuntimeException e) {
                failure = Objects.requireNonNullElse(e.getMessage(), e.toString());
                cache = new PageCache();
            }
        }
    }

    private void follow(DiskEvent event) {
        if (event.path().startsWith("/")) {
            outside.add(event);
            return;
        }
        events++;
        if (journal != null) {
            journal.add(event, cache);
        }
        cache.apply(event);
        if (durableUntilNanos.isPresent() && event.nanos() < durableUntilNanos.getAsLong()) {
            cache.writeBack(durableUntilNanos.getAsLong());
        }
        bytesSincePruning += event.data().limit() + Sectors.BYTES;
        if (bytesSincePruning > PRUNE_EVERY_BYTES) {
            bytesSincePruning = 0;
            if (cache.prune() + (journal == null ? 0 : journal.bytes()) > bytesMax) {
                throw new IllegalStateException(
                        "they take more than " + (bytesMax >> 20) + " MiB; write less, or give Minos a larger heap");
            }
        }
    }

    private void finishRecorder() throws IOException {
        DiskRecorder ending = recorder;
        recorder = null;
        if (ending != null) {
            ending.finish();
        }
    }

    public Path directory() {
        return disks.dataDirFromHere(node);
    }

    private DiskImage reconcile() throws IOException {
        if (failure != null) {
            throw new IOException("the writes of " + node + " cannot be tracked: " + failure);
        }
        DiskImage real = DiskImage.read(directory());
        unexplained = cache.reconcile(real, System.nanoTime());
        if (journal != null) {
            journal.add(real, System.nanoTime(), unexplained);
        }
        return real;
    }

    private CrashedDisk draw(CrashState state, boolean posix, RandomGenerator random) {
        return new CrashDraw(cache, System.nanoTime(), state, posix, random).draw();
    }

    /**
     * Lets no sync of the running node end, as the beginning of a power cut.
     *
     * @param passesBegun whether those that are under way end first
     */
    public synchronized void holdSyncs(boolean passesBegun) {
        if (recorder != null) {
            recorder.holdSyncs(passesBegun);
        }
    }

    /**
     * Puts the files of a node that has ended into a state that a power cut could leave.
     *
     * @param synced files that have been synced from outside the node
     */
    public synchronized CrashedDisk cutPower(
            CrashState state, boolean posix, List<String> synced, RandomGenerator random) throws IOException {
        boolean hasLived = recorder != null;
        finishRecorder();
        synchronized (lock) {
            DiskImage real = reconcile();
            unseen = Stream.concat(
                            hasLived ? unexplained.stream() : Stream.of(),
                            cache.undescribed(System.nanoTime()).stream())
                    .distinct()
                    .sorted()
                    .toList();
            synced.forEach(file -> cache.apply(DiskEvent.of(DiskEvent.Kind.FDATASYNC, System.nanoTime(), file)));
            CrashedDisk crashed = draw(state, posix, random);
            if (crashed.image().bytesBeyond(real, ProcFs.pageBytes())
                    > directory().toFile().getUsableSpace()) {
                // The space of removed files is in use again, which a file system allows only after their removal.
                crashed = draw(CrashState.NAMES, posix, random);
            }
            crashed.image().writeOver(real, directory());
            cache = new PageCache();
            lastCrash = Optional.of(crashed)
                    .filter(one -> one.image().files().values().stream()
                                    .mapToLong(file -> file.content().storedBytes())
                                    .sum()
                            <= bytesMax / 2);
            return crashed;
        }
    }

    /** Writes the files that the node's last power cut left, unless it had none or they were too large to hold. */
    public synchronized void writeLastCrash(Path directory) throws IOException {
        if (lastCrash.isPresent()) {
            lastCrash.get().write(directory);
        }
    }

    public String node() {
        return node;
    }

    /** Notes that the cluster has been set up, and its load begins. */
    public void endSetUp() {
        synchronized (lock) {
            setUpNanos = OptionalLong.of(System.nanoTime());
            outside.endSetUp();
        }
    }

    /** Makes what the node wrote before the load durable, as in a cluster that has run for a while. */
    public void writeBackSetUp() {
        synchronized (lock) {
            setUpNanos.ifPresent(this::writeBack);
        }
    }

    private void writeBack(long nanos) {
        durableUntilNanos = OptionalLong.of(Math.max(nanos, durableUntilNanos.orElse(nanos)));
        cache.writeBack(nanos);
    }

    /** Takes all changes so far for durable, because a program outside the node may have synced them. */
    public void assumeSynced() {
        synchronized (lock) {
            writeBack(System.nanoTime());
            cache.files().values().forEach(file -> file.indirect = false);
        }
    }

    /** Returns a phrase for each file with writes that a failed sync has kept from the disk. */
    public List<String> failedWrites() {
        synchronized (lock) {
            return CrashDraw.failedWrites(cache.files());
        }
    }

    /** Returns whether the recorder has ever seen the node touch a file. */
    public boolean wasUsed() {
        synchronized (lock) {
            return events > 0;
        }
    }

    /**
     * Returns the paths whose changes the last power cut had to keep, because the recorder had not seen how they came
     * about. The data directory's own path is empty.
     */
    public synchronized List<String> unseen() {
        return unseen;
    }

    /** Forgets how the files of a node that has ended came about, so that its next start finds them durable. */
    public synchronized void startOver() throws IOException {
        finishRecorder();
        synchronized (lock) {
            cache = new PageCache();
            failure = null;
            journal = journal == null ? null : new DiskJournal(node);
        }
    }

    /** Keeps every event from now on. Call it before the first start. */
    public void beginJournal() {
        synchronized (lock) {
            journal = new DiskJournal(node);
        }
    }

    /** Returns the journal of a node that has ended. Its later lives are not recorded. */
    public synchronized DiskJournal endJournal() throws IOException {
        finishRecorder();
        recording = false;
        synchronized (lock) {
            reconcile();
            cache = new PageCache();
            return Objects.requireNonNull(journal);
        }
    }

    /** Records the next life of a node whose journal has ended. The files that it has at its start count as durable. */
    public synchronized void beginJournalOfOneLife() {
        recording = true;
        recordsOneLife = true;
        synchronized (lock) {
            failure = null;
            journal = new DiskJournal(node);
        }
    }

    /** Returns the journal of that life, unless the node has had a second one, or has written more than fits. */
    public synchronized Optional<DiskJournal> endJournalOfOneLife() throws IOException {
        finishRecorder();
        try {
            boolean isWhole;
            synchronized (lock) {
                isWhole = journal != null && failure == null;
            }
            return isWhole ? Optional.of(endJournal()) : Optional.empty();
        } finally {
            dropJournal();
        }
    }

    /** In a crash loop, the journal would get a copy of all files at every start. */
    private void stopAfterOneLife() throws IOException {
        if (recordsOneLife && recorder != null) {
            finishRecorder();
            dropJournal();
        }
    }

    private void dropJournal() {
        recording = false;
        synchronized (lock) {
            journal = null;
            cache = new PageCache();
        }
    }

    synchronized void close() {
        recording = false;
        if (recorder != null) {
            recorder.abandon();
        }
    }
}

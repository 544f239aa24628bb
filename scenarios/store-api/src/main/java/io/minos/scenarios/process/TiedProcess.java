package io.minos.scenarios.process;

import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.ProcessTable;
import io.minos.nemesis.process.Signal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A process of ours with all that comes of it: a node behind a wrapper script or behind sudo, or one that went into the
 * background. What comes of it is ended after it, and after this JVM, even when that is killed with SIGKILL: by a shell in a
 * session of its own, at the end of a pipe from here. Thread-safe.
 */
public final class TiedProcess {
    private static final long SECONDS_MAX = 5;
    private static final long POLL_MILLIS = 5;

    private final Process root;
    private final Reaper reaper;
    private final String mark;
    private final long startTicks;
    private @Nullable List<String> left;

    private TiedProcess(Process root, Reaper reaper, String mark) {
        this.mark = mark;
        startTicks = ProcFs.startTicks(root.pid()).orElse(0L);
        this.root = root;
        this.reaper = reaper;
    }

    /** Starts it, without input. To be ended in any case, by {@link #end}. */
    public static TiedProcess start(ProcessBuilder builder) throws IOException {
        return start(builder, false);
    }

    /** Starts it, with whatever is written to {@link #root} as its input. To be ended in any case, by {@link #end}. */
    public static TiedProcess startWithInput(ProcessBuilder builder) throws IOException {
        return start(builder, true);
    }

    private static TiedProcess start(ProcessBuilder builder, boolean input) throws IOException {
        Reaper reaper = Reaper.acquire();
        String mark = reaper.newMark();
        builder.environment().put(ProcessTable.MARK, mark);
        try {
            Process root = Tether.start(builder);
            if (!input) {
                root.getOutputStream().close();
            }
            reaper.add(root.pid());
            return new TiedProcess(root, reaper, mark);
        } catch (IOException e) {
            boolean interrupted = Thread.interrupted();
            try {
                new Reaper(mark).reap(); // ends what may have been started
                reaper.release();
            } catch (InterruptedException again) {
                interrupted = true;
            }
            if (interrupted) Thread.currentThread().interrupt();
            throw e;
        }
    }

    /** The one that was started. Its end is that of all. */
    public Process root() {
        return root;
    }

    /**
     * Asks all of them to end, with SIGTERM, and returns when they have or the time is over. The one that was started comes
     * last: as long as it runs, the others are known by it, and their connections are a node's.
     */
    public void terminate(int seconds) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        terminate(ProcessTable.now().tree(root.pid()).stream().filter(pid -> pid != root.pid()).toList(), deadline);
        terminate(List.of(root.pid()), deadline);
    }

    private static void terminate(List<Long> pids, long deadline) throws IOException {
        pids.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy));
        while (pids.stream().anyMatch(ProcFs::alive) && System.nanoTime() < deadline) {
            Pause.millis(POLL_MILLIS);
        }
    }

    /**
     * Ends whatever is left of it, with SIGKILL, and returns when nothing is.
     *
     * @return who had outlived the process that was started, each for a person: {@code etcd (pid 4711)}
     * @throws IOException somebody does not die
     */
    public synchronized List<String> end() throws IOException {
        if (left == null) {
            // PostgreSQL's children leave the group and overwrite their environment, so the reaper would miss them.
            List<ProcessHandle> descendants = stopDescendants();
            root.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            try {
                left = reap();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
        return left;
    }

    /** They must seem to die at once: one that runs could start another, or respond after it saw its parent's end. */
    private List<ProcessHandle> stopDescendants() {
        if (!root.isAlive() || ProcFs.descendants(root.toHandle()).isEmpty()) {
            return List.of();
        }
        try {
            Signal.STOP.send(root.pid());
        } catch (IOException e) {
            // It has just ended, or some belong to another user. The others are killed all the same.
        }
        return root.descendants().toList();
    }

    private List<String> reap() throws IOException, InterruptedException {
        boolean rootEnded = root.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
        Optional<List<String>> found = Optional.of(List.of());
        if (!rootEnded || ProcessTable.mayHaveRemains(root.pid(), mark, startTicks, reaper.groups())) {
            var own = new Reaper(mark);
            own.add(root.pid());
            found = own.reap();
        }
        List<String> survivors = found.filter(any -> rootEnded)
                .orElseThrow(() -> new IOException("pid " + root.pid() + " does not end, or what came of it"));
        left = survivors; // The reaper is released only once, even if this is interrupted.
        reaper.remove(root.pid());
        reaper.release();
        return survivors;
    }
}

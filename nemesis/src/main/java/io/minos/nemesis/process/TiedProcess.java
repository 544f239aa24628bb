package io.minos.nemesis.process;

import io.minos.nemesis.threads.Waits;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A process with all its descendants, also those that have become daemons. The kernel keeps them below one
 * {@link Reaper}, which kills them when the process ends, and when this JVM does, even by SIGKILL. The process has a
 * session of its own and the default action for every signal. Its standard error must go to a file or to its output,
 * and is discarded otherwise. A command that cannot be executed ends with status 126 or 127. Thread-safe.
 */
public final class TiedProcess {
    /** The Perl script of the reaper, which also serves on other hosts. */
    public static final String REAPER = ShellScripts.read(TiedProcess.class, "reaper.pl");

    private static final long POLL_MILLIS = 5;

    private final Reaper root;

    private TiedProcess(Reaper root) {
        this.root = root;
    }

    /** Starts it without input. The caller must call {@link #end}, here and after the other ways to start it. */
    public static TiedProcess start(ProcessBuilder builder) throws IOException {
        return start(builder, Optional.empty());
    }

    /** Starts it without input, and tells the watch which files it uses. */
    public static TiedProcess start(ProcessBuilder builder, Optional<FileWatch> watch) throws IOException {
        TiedProcess started = startWithInput(builder, watch);
        started.root.getOutputStream().close();
        return started;
    }

    /** Starts it with whatever is written to {@link #root} as its input. */
    public static TiedProcess startWithInput(ProcessBuilder builder, Optional<FileWatch> watch) throws IOException {
        return new TiedProcess(new Reaper(builder, true, watch));
    }

    /** Starts the client of a container engine, with input. Its daemons go free, since they run the containers. */
    public static TiedProcess startEngineClient(ProcessBuilder builder) throws IOException {
        return new TiedProcess(new Reaper(builder, false, Optional.empty()));
    }

    /** Returns the process that was started. Its end is that of all. */
    public Process root() {
        return root;
    }

    /**
     * Asks all of them to end, with SIGTERM, and returns when they have or the time is over. The one that was started
     * comes last, because its end kills the others.
     */
    public void terminate(int seconds) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        terminate(
                ProcessTable.now().tree(root.pid()).stream()
                        .filter(pid -> pid != root.pid())
                        .toList(),
                deadline);
        terminate(List.of(root.pid()), deadline);
    }

    private static void terminate(List<Long> pids, long deadline) throws IOException {
        pids.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy));
        while (pids.stream().anyMatch(ProcFs::alive) && System.nanoTime() < deadline) {
            Waits.sleep(POLL_MILLIS);
        }
    }

    /**
     * Ends whatever is left of it, with SIGKILL, and returns when nothing is.
     *
     * @return the daemons, and those that had outlived the process that was started, as {@code etcd (pid 4711)}
     * @throws IOException if one of them does not die
     */
    public List<String> end() throws IOException {
        return root.end();
    }
}

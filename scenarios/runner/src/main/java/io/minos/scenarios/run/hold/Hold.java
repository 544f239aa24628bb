package io.minos.scenarios.run.hold;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import io.minos.reports.Reports;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.os.terminal.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The hold of one run. It lasts as long as the file {@value #FILE} exists. So a person without a terminal can end it,
 * and a JVM can show and end the hold of the second JVM that runs in namespaces for it. Thread-safe.
 */
public final class Hold implements AutoCloseable {
    public static final String FILE = "held.txt";
    private static final long POLL_MILLIS = 50;

    private final HoldOption option;
    private final Path file;
    private final boolean hasParent;
    private final Thread watcher;
    private @Nullable ReleaseKeys keys;
    private boolean shown;
    private boolean closed;

    /**
     * Begins to watch a run's directory.
     *
     * @param hasParent whether another JVM shows this run, which then has a user namespace of its own
     */
    public Hold(HoldOption option, Path directory, boolean hasParent) {
        this.option = option;
        this.file = directory.resolve(FILE).toAbsolutePath().normalize();
        this.hasParent = hasParent;
        watcher = Daemons.start(
                "hold",
                () -> Waits.unlessInterrupted(() -> {
                    while (true) {
                        Thread.sleep(POLL_MILLIS);
                        attend();
                    }
                }));
    }

    /** Returns whether a violation would still be held. */
    public boolean isOpen() {
        return !option.isUsed();
    }

    /** Returns whether this judgement has a new violation, and no other run has been held. */
    public boolean claims(Judgement soFar) {
        return option.baseline.verdict(soFar) == Verdict.INVALID && option.used.compareAndSet(false, true);
    }

    /** Shows the notice, and returns when the nodes are released. */
    public void await(HoldNotice notice) throws IOException, InterruptedException {
        String enter = hasParent ? "nsenter -t " + ProcessHandle.current().pid() + " -U -n --preserve-credentials" : "";
        long startNanos = System.nanoTime();
        try {
            Reports.replace(
                    file,
                    notice.lines(option.baseline, enter).stream()
                            .map(line -> PlainText.line("|" + line).substring(1))
                            .collect(Collectors.joining("\n", "", "\n")));
            attend();
            while (Files.exists(file)
                    && option.time().minusNanos(System.nanoTime() - startNanos).toMillis() > 0) {
                Thread.sleep(POLL_MILLIS);
            }
        } finally {
            release();
        }
    }

    private synchronized void attend() {
        if (closed || !Files.exists(file)) return;
        if (!shown) show();
        if (keys != null && keys.isEnterPressed()) release();
    }

    private void show() {
        List<String> notice;
        try {
            notice = Files.readAllLines(file);
        } catch (IOException released) {
            return;
        }
        shown = true;
        option.used.set(true);
        if (option.ownsProcess) keys = new ReleaseKeys(this::release, !hasParent);
        if (hasParent) return;
        option.console.println();
        notice.forEach(option.console::println);
        option.console.println();
        String key = keys == null ? "" : keys.hasTerminal() ? "press Enter or Ctrl-C, or " : "send SIGTERM, or ";
        option.console.println("Minos stops the nodes at "
                + LocalTime.now().plus(option.time()).truncatedTo(ChronoUnit.SECONDS) + ". To release them sooner, "
                + key + "run");
        option.console.println("  rm " + NextCommands.quoted(file.toString()));
        option.console.flush();
    }

    private void release() {
        file.toFile().delete();
    }

    /** Says so if the run has a violation that came too late to be held. */
    public synchronized void explain(Judgement judgement) {
        if (!hasParent && isOpen() && option.baseline.verdict(judgement) == Verdict.INVALID) {
            option.console.println("The cluster was not held, because Minos found the violation only after the "
                    + "nodes had stopped, or the segment had ended.");
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        watcher.interrupt();
        if (keys != null) keys.close();
    }
}

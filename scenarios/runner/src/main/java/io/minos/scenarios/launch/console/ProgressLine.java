package io.minos.scenarios.launch.console;

import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.run.Progress;
import io.minos.scenarios.run.ProgressPrinter;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Says what is happening until it is closed: in the last line of the {@link Screen}, or elsewhere in a line now and
 * then. A run inside a hunt or a series shares the screen's line with it, wherever the run's own output goes.
 */
public final class ProgressLine implements AutoCloseable {
    /** Begins the lines of progress of a second JVM, whose parent shows them. */
    private static final String RELAYED = "progress: ";

    private static final String RELAYS = "minos.relaysProgress";
    private static final Duration RELAY_PERIOD = Duration.ofMillis(500);
    private static final Duration LONG_PERIOD = Duration.ofSeconds(10);

    private static volatile @Nullable Screen ofProcess;

    private final @Nullable Screen screen = ofProcess;
    private final PrintWriter out;
    private final Supplier<String> activity;
    private Runnable stopPrinting = () -> {};
    private volatile String step = "";

    private ProgressLine(PrintWriter out, Supplier<String> text) {
        this.out = out;
        activity = () -> step.isEmpty() ? text.get() : step;
        if (screen != null) {
            screen.begin(activity);
        }
    }

    static void use(@Nullable Screen screen) {
        ofProcess = screen;
    }

    /** Shows this text on a screen until the first {@link #step}, and prints nothing elsewhere. */
    public static ProgressLine of(String text, PrintWriter out) {
        return new ProgressLine(out, () -> text);
    }

    /** Follows a run. */
    public static ProgressLine of(Progress run, PrintWriter out) {
        return of(run::activity, run::line, out);
    }

    /** @param full is printed every few seconds and at the end, unless {@code out} is on a screen */
    public static ProgressLine of(Supplier<String> onScreen, Supplier<String> full, PrintWriter out) {
        var line = new ProgressLine(out, onScreen);
        if (Boolean.getBoolean(RELAYS)) {
            line.printEvery(RELAY_PERIOD, () -> RELAYED + onScreen.get());
        } else if (!Screen.shows(out)) {
            line.stopPrinting = new ProgressPrinter(full, out, false)::close;
        }
        return line;
    }

    /** Follows what takes minutes or hours, and has its own closing lines. */
    public static ProgressLine ofLong(Supplier<String> onScreen, Supplier<String> full, PrintWriter out) {
        var line = new ProgressLine(out, onScreen);
        if (!Screen.shows(out)) {
            line.printEvery(LONG_PERIOD, full);
        }
        return line;
    }

    private void printEvery(Duration period, Supplier<String> text) {
        stopPrinting = Daemons.start(
                "progress",
                () -> Waits.unlessInterrupted(() -> {
                    while (true) {
                        Thread.sleep(period.toMillis());
                        Optional.of(text.get()).filter(line -> !line.isEmpty()).ifPresent(out::println);
                        out.flush();
                    }
                }))::interrupt;
    }

    /** Says what is happening from now on. Full output gets {@code line} in its place. */
    public void step(String onScreen, String line) {
        step(onScreen);
        Screen.detail(out, Boolean.getBoolean(RELAYS) ? RELAYED + onScreen : line);
    }

    /** Says on a screen what is happening from now on. */
    public void step(String onScreen) {
        step = onScreen;
    }

    /** Returns the options of a second JVM whose output goes to {@link #relay}. */
    public List<String> relayOptions() {
        return Screen.brief(out).isPresent() ? List.of("-D" + RELAYS + "=true") : List.of();
    }

    /** Shows a line of that JVM. */
    public void relay(String line) {
        if (line.startsWith(RELAYED)) {
            step(line.substring(RELAYED.length()));
        } else {
            out.println(line);
        }
    }

    /** Returns the progress of a run whose notices are printed at once, however brief the output is. */
    public static Progress withNotices(PrintWriter out) {
        return new Progress(notice -> {
            out.println(PlainText.line(notice));
            out.flush();
        });
    }

    @Override
    public void close() {
        stopPrinting.run();
        stopPrinting = () -> {};
        if (screen != null) {
            screen.finish(activity);
        }
    }
}

package io.minos.scenarios.console.internal;

import io.minos.nemesis.internal.threads.Daemons;
import io.minos.nemesis.internal.threads.Waits;
import io.minos.scenarios.logs.internal.PlainText;
import io.minos.scenarios.runner.Progress;
import io.minos.scenarios.runner.ProgressPrinter;
import java.io.Closeable;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Progress, for the person who watches: on a terminal one line that changes, which takes what {@link PlainText} shows and does not do. */
public final class ProgressLine {
    private static final String CLEAR = "\r\u001b[K";
    private static final long PLAIN_SECONDS = 10;
    private static final AtomicBoolean TAKEN = new AtomicBoolean();

    private static volatile java.io.@Nullable Console console;

    private ProgressLine() {}

    /** Lets progress use the terminal of this process, if it has one. Only the owner of the process may call it. */
    public static void useConsole() {
        console = System.console();
    }

    /** @param out used where there is no terminal */
    public static ProgressPrinter printer(Supplier<String> line, PrintWriter out) {
        var terminal = TAKEN.get() ? null : console;
        return new ProgressPrinter(line, terminal == null ? out : terminal.writer(), terminal != null);
    }

    /**
     * Shows this line on a terminal. Until it is closed, no run shows its own progress there.
     *
     * @param out gets the line every {@value #PLAIN_SECONDS} seconds where there is no terminal
     */
    public static Closeable exclusive(Supplier<String> line, PrintWriter out) {
        var terminal = console;
        if (terminal == null) {
            Thread plain = Daemons.start("progress", () -> Waits.unlessInterrupted(() -> {
                while (true) {
                    TimeUnit.SECONDS.sleep(PLAIN_SECONDS);
                    out.println(line.get());
                    out.flush();
                }
            }));
            return plain::interrupt;
        }
        TAKEN.set(true);
        var printer = new ProgressPrinter(line, terminal.writer(), true);
        return () -> {
            printer.close();
            TAKEN.set(false);
        };
    }

    /** Returns the progress of a run whose notices are printed at once. */
    public static Progress withNotices(PrintWriter out) {
        return new Progress(notice -> {
            clear();
            out.println(PlainText.line(notice));
            out.flush();
        });
    }

    /** Makes room for another line. */
    public static void clear() {
        var terminal = console;
        if (terminal != null) {
            terminal.writer().print(CLEAR);
            terminal.flush();
        }
    }
}

package io.minos.scenarios.cli;

import io.minos.scenarios.runner.ProgressPrinter;
import java.io.PrintWriter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Progress, for the person who watches: on a terminal one line that changes, which takes what {@link PlainText} shows and does not do. */
final class ProgressLine {
    private static final String CLEAR = "\r\u001b[K";

    private ProgressLine() {}

    /** @param out used where there is no terminal */
    static ProgressPrinter printer(Supplier<String> line, PrintWriter out) {
        var terminal = out instanceof RunTranscript ? null : System.console();
        return new ProgressPrinter(line, terminal == null ? out : terminal.writer(), terminal != null);
    }

    /** Returns a printer that shows the line on a terminal only, and null elsewhere. */
    static @Nullable ProgressPrinter onTerminal(Supplier<String> line) {
        var terminal = System.console();
        return terminal == null ? null : new ProgressPrinter(line, terminal.writer(), true);
    }

    /** Makes room for another line. */
    static void clear() {
        var terminal = System.console();
        if (terminal != null) {
            terminal.writer().print(CLEAR);
            terminal.flush();
        }
    }
}

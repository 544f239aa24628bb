package io.minos.scenarios.cli.internal;

import io.minos.reports.internal.finding.Baseline;
import io.minos.scenarios.runner.internal.hold.HoldOption;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --hold} of {@code run} and {@code hunt}. */
public final class HoldFlag {
    @Option(names = "--hold", paramLabel = "TIME", arity = "0..1", fallbackValue = HoldOption.DEFAULT_TIME,
            description = "At the first violation, stop the load and the faults, and leave the nodes running for a "
                    + "debugger. Enter, Ctrl-C or this time releases them (default: " + HoldOption.DEFAULT_TIME + ").")
    private @Nullable String time;

    public boolean isGiven() {
        return time != null;
    }

    /** Returns the environment of the command's runs. */
    public CommandLineEnvironment environment(Baseline baseline, Supplier<PrintWriter> terminal) {
        return new CommandLineEnvironment(baseline, Optional.ofNullable(time)
                .map(given -> new HoldOption("--hold", given, baseline, terminal.get(), true)));
    }
}

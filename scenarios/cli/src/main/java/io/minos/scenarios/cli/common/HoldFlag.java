package io.minos.scenarios.cli.common;

import io.minos.reports.finding.Baseline;
import io.minos.scenarios.run.hold.HoldOption;
import java.io.PrintWriter;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The option {@code --hold} of {@code run} and {@code hunt}. */
public final class HoldFlag {
    @Option(
            names = "--hold",
            paramLabel = "TIME",
            arity = "0..1",
            fallbackValue = HoldOption.DEFAULT_TIME,
            preprocessor = OnlyTimes.class,
            description = "At the first violation, stop the load and the faults, and leave the nodes running for a "
                    + "debugger. Enter, Ctrl-C or this time releases them (default: " + HoldOption.DEFAULT_TIME + ").")
    private @Nullable String time;

    /** Leaves the next word to the command unless it looks like a time, as in {@code run --hold mystore.yaml}. */
    static final class OnlyTimes implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (!"=".equals(info.get("separator"))
                    && !words.isEmpty()
                    && !words.peek().matches("-?[\\d.]+[a-z]*")) {
                words.push(HoldOption.DEFAULT_TIME);
            }
            return false;
        }
    }

    public boolean isGiven() {
        return time != null;
    }

    /** Returns the environment of the command's runs. */
    public CommandLineEnvironment environment(Baseline baseline, Supplier<PrintWriter> terminal) {
        return new CommandLineEnvironment(
                baseline,
                Optional.ofNullable(time)
                        .map(given -> new HoldOption("--hold", given, baseline, terminal.get(), true)));
    }
}

package io.minos.scenarios.cli.common;

import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The time that a check of a run may take. */
public final class CheckTimeOption {
    @Option(
            names = "--check-time",
            paramLabel = "TIME",
            description = "Time that each check may take for every 100,000 operations, before it reports UNKNOWN "
                    + "(default: 60s).")
    private @Nullable String text;

    public Duration time() {
        return RunOptions.NONE.with(RunOption.CHECK_TIME, text).timePerCheck();
    }

    /** Returns the option's value as it was typed; null if it was not. */
    public @Nullable String text() {
        return text;
    }
}

package io.minos.scenarios.cli;

import io.minos.scenarios.scenario.Overrides;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The time that a check of a run may take. */
final class CheckTimeOption {
    @Option(names = "--check-time", paramLabel = "TIME",
            description = "Time that each check may take for every 100,000 operations, before it reports UNKNOWN "
                    + "(default: 60s).")
    private @Nullable String text;

    Duration time() {
        return text == null ? RunCommand.TIME_PER_CHECK : Overrides.duration(text);
    }

    /** Returns the option's value as it was typed; null if it was not. */
    @Nullable String text() {
        return text;
    }
}

package io.minos.scenarios.cli;

import io.minos.reports.RunFacts;
import io.minos.scenarios.installation.Launcher;
import org.jspecify.annotations.Nullable;

/** The command line that does a run again, real or simulated. */
final class RunLine {
    private final StringBuilder text;

    /** @param scenario null: none was named */
    RunLine(String verb, @Nullable String scenario) {
        text = new StringBuilder(Launcher.command(verb));
        if (scenario != null) {
            text.append(' ').append(RunFacts.quoted(scenario));
        }
    }

    /** @param value null: the option was not given */
    RunLine with(String option, @Nullable Object value) {
        if (value != null) {
            text.append(' ').append(option).append(' ').append(RunFacts.quoted(value.toString()));
        }
        return this;
    }

    RunLine flag(String option, boolean given) {
        text.append(given ? " " + option : "");
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

package io.minos.scenarios.launch.console;

import io.minos.reports.text.NextCommands;
import io.minos.scenarios.installation.Launcher;
import org.jspecify.annotations.Nullable;

/** The command line that does a run again, real or simulated. */
public final class RunLine {
    private final StringBuilder text;

    /** @param scenario null: none was named */
    public RunLine(String verb, @Nullable String scenario) {
        this(Launcher.command(verb));
        argument(scenario);
    }

    /** @param start the launcher and the verb, quoted for a shell */
    public RunLine(String start) {
        text = new StringBuilder(start);
    }

    /** @param word null: it was not given */
    public RunLine argument(@Nullable String word) {
        if (word != null) {
            text.append(' ').append(NextCommands.quoted(word));
        }
        return this;
    }

    /** @param value null: the option was not given */
    public RunLine with(String option, @Nullable Object value) {
        if (value != null) {
            text.append(' ').append(option).append(' ').append(NextCommands.quoted(value.toString()));
        }
        return this;
    }

    public RunLine flag(String option, boolean given) {
        text.append(given ? " " + option : "");
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

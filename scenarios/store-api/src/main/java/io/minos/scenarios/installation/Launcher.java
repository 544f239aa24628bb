package io.minos.scenarios.installation;

import io.minos.reports.text.NextCommands;
import java.util.Optional;

/** What {@code ./minos} told this JVM, and how it is told the same again. */
public final class Launcher {
    /** Property with the directory of the checkout or the package. */
    public static final String HOME_PROPERTY = "minos.home";
    /** Property with the bug that is planted in the reference node. */
    public static final String MUTANT_PROPERTY = "minos.mutant";

    private Launcher() {}

    /** The bug that the reference node has, here and in its processes: {@code ./minos --mutant ID}. */
    public static Optional<String> mutant() {
        return Optional.ofNullable(System.getProperty(MUTANT_PROPERTY));
    }

    /** The beginning of a command line: {@code ./minos run}. */
    public static String command(String verb) {
        return NextCommands.launcher() + " "
                + mutant().map(id -> "--mutant " + id + " ").orElse("") + verb;
    }
}

package io.minos.scenarios.cli;

import java.io.PrintWriter;

/** Opens the command line to the tests of other packages. */
public final class Cli {
    public static final int USAGE = Main.USAGE;
    public static final int HARNESS_FAILED = Main.HARNESS_FAILED;

    private Cli() {}

    /** Runs a command in this JVM, and returns its exit code. */
    public static int execute(String[] arguments, PrintWriter out, PrintWriter err) {
        return Main.execute(arguments, out, err);
    }
}

package io.minos.scenarios.cli.common;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Marks a command whose output is brief on a terminal. */
public final class VerboseOption {
    @Option(names = "--verbose", description = "Print every line on a terminal too, as into a pipe.")
    private boolean verbose;

    /** Returns whether the command has this option, and it was not given. */
    public static boolean allowsBrevity(CommandSpec command) {
        for (CommandSpec mixin : command.mixins().values()) {
            if (mixin.userObject() instanceof VerboseOption option) {
                return !option.verbose;
            }
        }
        return false;
    }
}

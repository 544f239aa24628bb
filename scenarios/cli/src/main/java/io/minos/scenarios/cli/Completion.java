package io.minos.scenarios.cli;

import io.minos.scenarios.sim.search.MutantSearch;
import io.minos.scenarios.sim.search.MutantSearch.KnownBug;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Prints the completion for bash, of all that a package understands: {@link Main}'s commands, and what the launcher does itself. The build runs it. */
final class Completion {
    /** In the help of the node and its commands: its name, and what follows. */
    private static final Pattern FLAG = Pattern.compile("(?m)^  --([a-z0-9-]+)(.*)$");

    private static final Pattern NAME_OF_A_PATH = Pattern.compile(".*-(dir|file)");
    /** A default that is neither true nor false. */
    private static final Pattern VALUE = Pattern.compile(" '(?!true'|false').*");

    private Completion() {}

    /** @param helps of {@code minos node}, {@code minos node restore} and {@code minos node backup} */
    public static void main(String[] helps) {
        System.out.print(script(helps[0], helps[1], helps[2]));
    }

    static String script(String node, String restore, String backup) {
        CommandSpec minos = CommandSpec.create()
                .name("minos")
                .mixinStandardHelpOptions(true)
                .addOption(mutant())
                // first: the last command counts whose words all occur, and "bench node" is a command of bench
                .addSubcommand(
                        "node",
                        flags(node)
                                .addSubcommand(
                                        "wal",
                                        CommandSpec.create()
                                                .addSubcommand("dump", CommandSpec.create())
                                                .addSubcommand("digest", CommandSpec.create()))
                                .addSubcommand(
                                        "snapshot", CommandSpec.create().addSubcommand("status", CommandSpec.create()))
                                .addSubcommand(
                                        "restore",
                                        flags(restore)
                                                .addPositional(PositionalParamSpec.builder()
                                                        .index("0")
                                                        .paramLabel("FILE")
                                                        .type(Path.class)
                                                        .build()))
                                .addSubcommand("backup", flags(backup)));
        minos.addSubcommand(
                "setup",
                CommandSpec.create()
                        .addOption(
                                OptionSpec.builder("--prefix").type(Path.class).build()));
        minos.addSubcommand("install", CommandSpec.create());
        new CommandLine(new Main()).getSubcommands().forEach(minos::addSubcommand);
        // picocli has a space before the first name of a file, which then matches nothing
        return AutoComplete.bash("minos", new CommandLine(minos))
                .replace("${commands} ${positionals}", "${commands}${commands:+ }${positionals}");
    }

    private static OptionSpec mutant() {
        return OptionSpec.builder("--mutant")
                .paramLabel("MUTANT")
                .type(String.class)
                .completionCandidates(
                        MutantSearch.catalogue().stream().map(KnownBug::id).toList())
                .build();
    }

    private static CommandSpec flags(String help) {
        CommandSpec command = CommandSpec.create();
        Matcher flag = FLAG.matcher(help);
        while (flag.find()) {
            command.addOption(OptionSpec.builder("--" + flag.group(1))
                    .type(type(flag.group(1), flag.group(2)))
                    .build());
        }
        if (command.options().isEmpty()) {
            throw new IllegalArgumentException("no flag in this help: " + help);
        }
        return command.addOption(
                OptionSpec.builder("--help").type(boolean.class).build());
    }

    /** It decides whether a value comes next, and whether that is the name of a file. */
    private static Class<?> type(String flag, String rest) {
        if (NAME_OF_A_PATH.matcher(flag).matches()) {
            return Path.class;
        }
        return VALUE.matcher(rest).matches() ? String.class : boolean.class;
    }
}

package io.minos.scenarios.cli;

import io.minos.reports.text.NextCommands;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.os.terminal.PlainText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists the commands, each with the first line of its own description. */
@Command(name = "help", description = "Lists the commands.")
final class Overview implements Runnable {
    /** The launcher carries these out, so picocli has no description of them. */
    private static final Map<String, String> OF_LAUNCHER = Map.ofEntries(
            Map.entry("--mutant BUG", "Runs the command that follows with a planted bug."),
            Map.entry("node", "Starts a node, which takes etcd's flags."),
            Map.entry("node wal dump", "Prints a write-ahead log."),
            Map.entry("node wal digest", "Prints a comparable digest of that log as JSON."),
            Map.entry("node snapshot status", "Describes a snapshot of the reference node or of etcd."),
            Map.entry("node restore", "Creates a member's data directory from such a snapshot."),
            Map.entry("node backup", "Copies a member's data into a new cluster's data directory."),
            Map.entry("setup", "Installs the command, the manual and the examples."),
            Map.entry("install", "Puts the jars into the local Maven repository."),
            Map.entry("--version", "Prints the version."),
            Map.entry("build", "Builds what changed, as every command does when needed."),
            Map.entry("test", "Runs the tests that need only a JDK and Maven, or all of them."),
            Map.entry("package", "Makes a tar.gz and a .deb, which run without a checkout."),
            Map.entry("release", "Makes all files of a release from the last commit."));

    private static final String FIRST = "run,hunt,init,check,gate";
    private static final String OF_CHECKOUT = "This checkout";
    private static final List<Map.Entry<String, String>> GROUPS = List.of(
            Map.entry("Test a store", "run,hunt,sweep,campaign,merge,maelstrom"),
            Map.entry("Prepare a test", "init,doctor,scenarios,faults,targets"),
            Map.entry("Check a history", "check,recheck,levels"),
            Map.entry("Use the results", "serve,recover,shrink,regression,accept,gate,compare"),
            Map.entry("Benchmarks", "bench"),
            Map.entry(
                    "The reference node",
                    "sim,--mutant BUG,node,node wal dump,node wal digest,"
                            + "node snapshot status,node restore,node backup"),
            Map.entry("Installation", "setup,install,setup-knossos,--version"),
            Map.entry(OF_CHECKOUT, "build,test,package,release"));
    private static final int WIDTH = 100;
    private static final int NAME_WIDTH = 21;

    private enum Extent {
        ALL
    }

    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "all", description = "List all commands.")
    private Optional<Extent> extent = Optional.empty();

    static Stream<String> launcherCommands() {
        return OF_LAUNCHER.keySet().stream()
                .filter(name -> name.matches("[a-z]+"))
                .sorted();
    }

    @Override
    public void run() {
        PlainText.document(spec.commandLine().getOut(), extent.isPresent() ? all(spec.parent()) : brief(spec.parent()));
    }

    static String brief(CommandSpec minos) {
        return page(table(minos, rows(minos, FIRST)) + """

                Try this, which tests Minos's own store:
                  %1$s run smoke

                `%1$s help COMMAND` explains a command, and `%1$s help all` lists them all.
                """.formatted(NextCommands.launcher()));
    }

    private static String all(CommandSpec minos) {
        var text = new StringBuilder();
        for (Map.Entry<String, String> group : GROUPS) {
            if (group.getKey().equals(OF_CHECKOUT) && packageHome().isPresent()) continue;
            Map<String, String> rows = new LinkedHashMap<>();
            rows(minos, group.getValue()).forEach((name, summary) -> {
                rows.put(String.format("%-" + NAME_WIDTH + "s", name), summary);
                Stream.ofNullable(minos.subcommands().get(name))
                        .forEach(command -> command.getSubcommands()
                                .forEach((inner, subcommand) -> rows.put(name + " " + inner, summary(subcommand))));
            });
            text.append(group.getKey()).append('\n').append(table(minos, rows)).append('\n');
        }
        return page(text + """
                `%s help COMMAND` explains a command, with examples.
                Exit codes: 0 valid, 1 invalid, 2 unknown, 254 usage, 255 Minos itself failed or was interrupted.
                """.formatted(NextCommands.launcher()));
    }

    private static Map<String, String> rows(CommandSpec minos, String names) {
        Map<String, String> rows = new LinkedHashMap<>();
        for (String name : names.split(",", -1)) {
            CommandLine command = minos.subcommands().get(name);
            rows.put(name, command == null ? OF_LAUNCHER.get(name) : summary(command));
        }
        return rows;
    }

    private static String summary(CommandLine command) {
        return command.getCommandSpec().usageMessage().description()[0];
    }

    private static String table(CommandSpec minos, Map<String, String> rows) {
        minos.usageMessage().width(WIDTH);
        return minos.commandLine().getHelp().createTextTable(rows).toString();
    }

    private static String page(String body) {
        return "Usage: " + NextCommands.launcher() + " COMMAND [OPTIONS]\n\n" + body
                + packageHome()
                        .map(home -> "Manual and examples: " + home.resolve("README.md") + "\n")
                        .orElse("");
    }

    private static Optional<Path> packageHome() {
        return Optional.ofNullable(System.getProperty(Launcher.HOME_PROPERTY))
                .map(Path::of)
                .filter(home -> Files.exists(home.resolve("lib/version")));
    }
}

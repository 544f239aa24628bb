package io.minos.scenarios.cli.maelstrom;

import io.minos.reports.text.NextCommands;
import io.minos.scenarios.cli.check.SubjectOptions;
import io.minos.scenarios.cli.common.RateConverter;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.cluster.maelstrom.Weather;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.launch.MaelstromFront;
import io.minos.scenarios.launch.MaelstromSession;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.run.maelstrom.cluster.RandomPartitions;
import io.minos.scenarios.run.maelstrom.workload.Topology;
import io.minos.scenarios.run.maelstrom.workload.WorkloadOptions;
import io.minos.scenarios.run.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.Template;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "maelstrom",
        subcommands = MaelstromTestCommand.class,
        description = {
            "Tests a program that speaks Maelstrom's protocol.",
            "It runs one process per node, and connects them through an in-memory network. 'minos maelstrom test' "
                    + "accepts Maelstrom's own command line."
        },
        footer = {
            "  minos maelstrom test -w echo --bin ./echo --node-count 1 --time-limit 10",
            "  minos maelstrom echo 'python3 echo.py'",
            "  minos maelstrom lin-kv 'python3 raft.py' --partitions 3s --time-limit 30s",
            "  minos maelstrom broadcast ./broadcast --nodes 25 --latency 100ms --loss 0.1",
            "",
            "Exit codes: 0 valid, 1 invalid, 2 unknown, 254 usage error, 255 harness error."
        })
public final class MaelstromCommand extends Subcommand {
    /** Left out of the command that repeats a run: it must go to a new directory, and only once. */
    private static final Set<String> NOT_REPEATED = Set.of("--out", "--seed", "--test-count");

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "WORKLOAD",
            description = "Workload to run: echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, "
                    + "txn-list-append, txn-rw-register or kafka.")
    private @Nullable String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "COMMAND",
            description = "Command that starts one node, quoted as a single argument.")
    private @Nullable String command;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes (default: ${DEFAULT-VALUE}).")
    private int nodes = 3;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "Duration of the load (default: ${DEFAULT-VALUE}).")
    private String timeLimit = "10s";

    @Option(
            names = "--rate",
            paramLabel = "N",
            converter = RateConverter.class,
            description = "Total requests per second, or max for no limit (default: 50).")
    private double rate = 50;

    @Option(names = "--concurrency", paramLabel = "N", description = "Number of clients (default: two per node).")
    private @Nullable Integer concurrency;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Client request timeout (default: ${DEFAULT-VALUE}).")
    private String timeout = "5s";

    @Option(
            names = "--partitions",
            paramLabel = "TIME",
            description = "Repeatedly partition the cluster for this long, then heal it for as long (default: no "
                    + "partitions).")
    private @Nullable String partitions;

    @Option(
            names = "--latency",
            paramLabel = "TIME",
            description = "Mean latency of messages between nodes, such as 100ms. Latencies are uniform from zero to "
                    + "twice the mean (default: none).")
    private @Nullable String latency;

    @Option(
            names = "--loss",
            paramLabel = "SHARE",
            defaultValue = "0",
            description = "Fraction of the messages between nodes to drop, such as 0.1 (default: 0).")
    private double loss;

    @Option(
            names = "--duplication",
            paramLabel = "SHARE",
            defaultValue = "0",
            description = "Fraction of the messages between nodes to deliver twice (default: 0).")
    private double duplication;

    @Option(
            names = "--topology",
            paramLabel = "T",
            description = "For broadcast: the topology sent to the nodes, one of grid, line, tree2, tree3, tree4 or "
                    + "total (default: grid).")
    private @Nullable Topology topology;

    @Option(
            names = "--consistency-model",
            paramLabel = "C",
            description = "For txn workloads: the consistency model to check, such as serializable "
                    + "(default: strict-serializable).")
    private @Nullable String consistency;

    @Option(
            names = "--recovery-time",
            paramLabel = "TIME",
            description = "Time for the cluster to recover between the load and the final reads "
                    + "(default: ${DEFAULT-VALUE}).")
    private String recovery = "10s";

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed for the requests and the network (default: random).")
    private @Nullable Long seed;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "New or empty run directory (default: runs/<time>-<workload>-<seed>).")
    private @Nullable Path out;

    @Mixin
    private VerboseOption verbose;

    @Override
    public Integer call() throws Exception {
        if (name == null || command == null) {
            throw new ScenarioException(
                    "serve".equals(name)
                            ? "minos serve shows the runs in a browser"
                            : "give a WORKLOAD and the COMMAND that starts a node, or Maelstrom's own command line: minos maelstrom test -w WORKLOAD --bin FILE");
        }
        long used = seed == null ? RunPlanner.freshSeed() : seed;
        return perform(name, command, used, again(spec.commandLine(), used));
    }

    /** Returns this command with the options that {@code minos run} shares with it. Null stands for the default. */
    public static MaelstromCommand of(
            CommandLine.Model.CommandSpec run,
            @Nullable Integer nodes,
            @Nullable String timeLimit,
            @Nullable Double rate,
            @Nullable Integer concurrency,
            @Nullable Path out) {
        var command = new MaelstromCommand();
        command.spec = run;
        command.nodes = Objects.requireNonNullElse(nodes, command.nodes);
        command.timeLimit = Objects.requireNonNullElse(timeLimit, command.timeLimit);
        command.rate = Objects.requireNonNullElse(rate, command.rate);
        command.concurrency = concurrency;
        command.out = out;
        return command;
    }

    /** @param again the command line that repeats the run */
    public int perform(String name, String command, long seed, String again) {
        MaelstromProgram.Test test = MaelstromFront.test(
                name,
                topology == null ? WorkloadOptions.DEFAULT : WorkloadOptions.DEFAULT.with(topology),
                SubjectOptions.consistencyModels("--consistency-model", consistency),
                0);
        if (topology != null && !name.equals(Workloads.BROADCAST)) {
            throw new ScenarioException("--topology is for " + Workloads.BROADCAST + ", not for " + name);
        }
        if (consistency != null && !name.startsWith("txn-")) {
            throw new ScenarioException(
                    "--consistency-model is for txn-list-append and txn-rw-register, not for " + name);
        }
        MaelstromSession session = front(command, test).session(ENVIRONMENT, seed, again, topology);
        printAssumedUnits();
        return RunSeries.run(List.of(session), out, Optional.empty(), false, terminal());
    }

    private MaelstromFront front(String line, MaelstromProgram.Test test) {
        try {
            if (rate == 0 || nodes < 1) {
                throw new ScenarioException("nodes, concurrency and rate must be positive");
            }
            var weather = new Weather(
                    latency == null ? Duration.ZERO : RunOptions.durationOrZero(latency), loss, duplication);
            var program = new MaelstromProgram(
                    line,
                    Template.words(line),
                    Path.of("").toAbsolutePath(),
                    MaelstromProgram.numbered(0, nodes),
                    weather,
                    RunOptions.duration(recovery),
                    test);
            return new MaelstromFront(
                    program,
                    concurrency == null ? 2 * nodes : concurrency,
                    rate,
                    RunOptions.duration(timeLimit),
                    RunOptions.duration(timeout),
                    Optional.ofNullable(partitions).map(time -> new RandomPartitions(RunOptions.duration(time), false)),
                    MaelstromSession.Logging.NONE);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    /** A time without a unit is in seconds here, and Maelstrom's latency is in milliseconds. */
    private void printAssumedUnits() {
        for (CommandLine.Model.OptionSpec option :
                spec.commandLine().getParseResult().matchedOptionsSet()) {
            String value = String.valueOf((Object) option.getValue());
            if (option.paramLabel().equals("TIME") && value.matches("[\\d.]+")) {
                String hint = option.longestName().equals("--latency")
                        ? "; write " + value + "ms for milliseconds, the unit of Maelstrom and of 'maelstrom test'"
                        : "";
                terminal()
                        .println("note: " + option.longestName() + " " + value + " has no unit and is read as " + value
                                + " s" + hint);
            }
        }
    }

    /** Returns the command line that repeats the run, for both forms of the command. */
    static String again(CommandLine command, long seed) {
        CommandLine.ParseResult parsed = command.getParseResult();
        List<String> words =
                new ArrayList<>(List.of(command.getCommandSpec().qualifiedName().split(" ")));
        words.remove(0);
        List<String> positionals = parsed.matchedPositionalsSet().stream()
                .flatMap(each -> each.originalStringValues().stream())
                .toList();
        boolean likeOptions = positionals.stream().anyMatch(word -> word.startsWith("-"));
        if (!likeOptions && command.getCommand() instanceof MaelstromCommand) words.addAll(positionals);
        for (CommandLine.Model.OptionSpec option : parsed.matchedOptionsSet()) {
            // The hidden options have no effect, and one of them is a password.
            if (option.hidden() || NOT_REPEATED.contains(option.longestName())) continue;
            if (option.arity().max() == 0) words.add(option.longestName());
            else option.originalStringValues().forEach(value -> words.addAll(List.of(option.longestName(), value)));
        }
        words.addAll(List.of("--seed", Long.toString(seed)));
        if (likeOptions) words.add("--");
        if (likeOptions || command.getCommand() instanceof MaelstromTestCommand) words.addAll(positionals);
        return Launcher.command("") + words.stream().map(NextCommands::quoted).collect(Collectors.joining(" "));
    }
}

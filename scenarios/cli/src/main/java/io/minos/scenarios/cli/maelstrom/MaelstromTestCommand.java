package io.minos.scenarios.cli.maelstrom;

import io.minos.checker.txn.ConsistencyModel;
import io.minos.scenarios.cli.check.SubjectOptions;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.cluster.maelstrom.LatencyDistribution;
import io.minos.scenarios.cluster.maelstrom.Weather;
import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.launch.MaelstromFront;
import io.minos.scenarios.launch.MaelstromSession;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.run.maelstrom.cluster.RandomPartitions;
import io.minos.scenarios.run.maelstrom.workload.Topology;
import io.minos.scenarios.run.maelstrom.workload.WorkloadOptions;
import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Maelstrom's {@code test} command, with the options, units and defaults of its core.clj and of Jepsen's cli.clj. */
@Command(
        name = "test",
        sortOptions = false,
        description = "Runs a test with Maelstrom's own options, units and defaults.",
        footer = {
            "  minos maelstrom test -w echo --bin ./echo --node-count 1 --time-limit 10",
            "  minos maelstrom test -w broadcast --bin ./broadcast --node-count 25 \\",
            "      --time-limit 20 --rate 100 --latency 100",
            "  minos maelstrom test -w txn-rw-register --bin ./txn --node-count 2 \\",
            "      --concurrency 2n --rate 1000 --consistency-models read-committed \\",
            "      --availability total --nemesis partition",
            "",
            "Exit codes: 0 valid, 1 invalid, 2 unknown, 254 usage error, 255 harness error."
        })
public final class MaelstromTestCommand extends Subcommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int COUNT_MAX = 100_000;
    /** Thirty days, in seconds. */
    private static final double TIME_MAX = 2_592_000;

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            defaultValue = "lin-kv",
            description = "Workload to run: echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, "
                    + "txn-list-append, txn-rw-register or kafka (default: ${DEFAULT-VALUE}).")
    private String name;

    @Option(names = "--bin", paramLabel = "FILE", required = true, description = "Executable that runs one node.")
    private Path bin;

    @Parameters(paramLabel = "ARGUMENT", description = "Arguments to pass to the executable.")
    private List<String> arguments = List.of();

    @Mixin
    private MaelstromNodeOptions nodes;

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            defaultValue = "1n",
            description = "Number of clients; 2n means two per node (default: ${DEFAULT-VALUE}).")
    private String concurrency;

    @Option(
            names = "--time-limit",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "Duration of the load, in seconds (default: ${DEFAULT-VALUE}).")
    private double timeLimit;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "5",
            description = "Total requests per second (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Option(
            names = "--latency",
            paramLabel = "MILLIS",
            defaultValue = "0",
            description = "Mean network latency, in milliseconds. Client messages are not delayed "
                    + "(default: ${DEFAULT-VALUE}).")
    private double latency;

    @Option(
            names = "--latency-dist",
            paramLabel = "TYPE",
            defaultValue = "CONSTANT",
            description = "Latency distribution: constant, uniform or exponential (default: constant).")
    private LatencyDistribution distribution;

    @Option(
            names = "--nemesis",
            paramLabel = "FAULTS",
            description = "Faults to inject. As in Maelstrom, only partition is supported (default: none).")
    private @Nullable String nemesis;

    @Option(
            names = "--nemesis-interval",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "Mean time between nemesis operations, in seconds (default: ${DEFAULT-VALUE}).")
    private double nemesisInterval;

    @Option(
            names = "--availability",
            paramLabel = "EXPECTED",
            defaultValue = "0",
            description = "Fraction of requests that must succeed: 0 to 1, or total (default: 0).")
    private String availability;

    @Option(
            names = "--consistency-models",
            paramLabel = "MODELS",
            description = "For txn workloads: comma-separated consistency models to check "
                    + "(default: strict-serializable).")
    private @Nullable String consistency;

    @Option(
            names = "--topology",
            paramLabel = "SPEC",
            defaultValue = "grid",
            description = "For broadcast: the topology sent to the nodes, one of grid, line, tree, tree2, tree3, "
                    + "tree4 or total (default: ${DEFAULT-VALUE}).")
    private String topology;

    @Option(
            names = "--key-count",
            paramLabel = "N",
            description = "Number of keys in use at a time (default: 3 for txn workloads, 4 for kafka).")
    private @Nullable Integer keyCount;

    @Option(
            names = "--max-txn-length",
            paramLabel = "N",
            defaultValue = "4",
            description = "Maximum number of operations per transaction (default: ${DEFAULT-VALUE}).")
    private int txnLengthMax;

    @Option(
            names = "--max-writes-per-key",
            paramLabel = "N",
            defaultValue = "16",
            description = "Replace a key with a new one after this many writes (default: ${DEFAULT-VALUE}).")
    private int writesPerKeyMax;

    @Option(
            names = "--test-count",
            paramLabel = "N",
            defaultValue = "1",
            description = "Run the test this many times, stopping at the first result that is not valid "
                    + "(default: ${DEFAULT-VALUE}).")
    private int testCount;

    @Option(names = "--log-stderr", description = "Print the nodes' standard error.")
    private boolean logStderr;

    @Option(names = "--log-net-send", description = "Print each message when it is sent.")
    private boolean logSent;

    @Option(names = "--log-net-recv", description = "Print each message when it is received.")
    private boolean logReceived;

    @Option(
            names = "--recovery-time",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "Minos only: seconds for the cluster to recover between the load and the final reads "
                    + "(default: ${DEFAULT-VALUE}).")
    private double recovery;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Minos only: random seed for the requests and the network (default: random).")
    private @Nullable Long seed;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Minos only: new or empty run directory (default: runs/<time>-<workload>-<seed>).")
    private @Nullable Path out;

    /** Maelstrom takes the last of an option that is given twice. */
    @CommandLine.Spec
    void allowRepeatedOptions(CommandLine.Model.CommandSpec command) {
        command.parser().overwrittenOptionsAllowed(true);
    }

    @Mixin
    private VerboseOption verbose;

    @Override
    public Integer call() throws Exception {
        long first = seed == null ? RunPlanner.freshSeed() : seed;
        MaelstromFront front = front();
        String given = spec.commandLine().getParseResult().hasMatchedOption("--topology") ? topology : null;
        List<MaelstromSession> tests = LongStream.range(0, count("--test-count", testCount))
                .map(test -> first + test)
                .mapToObj(
                        one -> front.session(ENVIRONMENT, one, MaelstromCommand.again(spec.commandLine(), one), given))
                .toList();
        if (tests.size() == 1) {
            return RunSeries.run(tests, out, Optional.empty(), false, terminal());
        }
        AtomicInteger begun = new AtomicInteger();
        return new RunSeries(
                        tests,
                        run -> out == null
                                ? RunSeries.directory(run, null)
                                : Destination.empty(out.resolve("test-" + begun.incrementAndGet())),
                        Optional.empty(),
                        terminal())
                .untilOneIsNotValid()
                .summarizedIn(out)
                .perform()
                .conclude()
                .exitCode();
    }

    /** @throws ScenarioException if an option is wrong */
    public MaelstromFront front() {
        if (writesPerKeyMax < 1) {
            throw new ScenarioException("--max-writes-per-key must be positive, not " + writesPerKeyMax);
        }
        var options = new WorkloadOptions(
                topology(),
                keyCount == null ? null : (Integer) count("--key-count", keyCount),
                writesPerKeyMax,
                count("--max-txn-length", txnLengthMax));
        List<ConsistencyModel> models = SubjectOptions.consistencyModels("--consistency-models", consistency);
        return front(MaelstromFront.test(
                name, options, name.startsWith("txn-") ? models : List.of(), requiredAvailability()));
    }

    private MaelstromFront front(MaelstromProgram.Test test) {
        String title =
                Stream.concat(Stream.of(bin.toString()), arguments.stream()).collect(Collectors.joining(" "));
        List<String> names = nodes.names();
        if (!(latency >= 0 && latency <= TIME_MAX)) {
            throw new ScenarioException("--latency must be 0 or more milliseconds, not " + latency);
        }
        if (!(rate >= 0)) throw new ScenarioException("--rate must be 0 or more, not " + rate);
        Duration mean = Duration.ofNanos((long) (latency * 1e6));
        // workload/lin_kv.clj has a timeout of its own.
        Duration timeout = name.equals("lin-kv")
                ? Collections.max(List.of(mean.multipliedBy(10), Duration.ofSeconds(1)))
                : TIMEOUT;
        try {
            var program = new MaelstromProgram(
                    title,
                    command(),
                    Path.of("").toAbsolutePath(),
                    names,
                    new Weather(mean, 0, 0, distribution, true),
                    seconds("--recovery-time", recovery),
                    test);
            return new MaelstromFront(
                    program,
                    clients(names.size()),
                    rate,
                    seconds("--time-limit", timeLimit),
                    timeout,
                    partitions(),
                    new MaelstromSession.Logging(logSent, logReceived, logStderr));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    private List<String> command() {
        if (!Files.isRegularFile(bin)) {
            throw new ScenarioException(
                    "--bin " + bin + " is not a file; give the path of the program that runs a node");
        } else if (!Files.isExecutable(bin)) {
            throw new ScenarioException("--bin " + bin + " is not executable; run chmod +x on it");
        }
        return Stream.concat(Stream.of(bin.toAbsolutePath().toString()), arguments.stream())
                .toList();
    }

    private int clients(int nodeCount) {
        if (!concurrency.matches("\\d{1,6}n?")) {
            throw new ScenarioException(
                    "--concurrency must be a number, or one with n such as 2n, not \"" + concurrency + "\"");
        }
        return Integer.parseInt(concurrency.replace("n", "")) * (concurrency.endsWith("n") ? nodeCount : 1);
    }

    private Optional<RandomPartitions> partitions() {
        if (nemesis == null) return Optional.empty();
        if (!nemesis.matches("\\s*partition\\s*(,\\s*partition\\s*)?")) {
            throw new ScenarioException("--nemesis cannot be \"" + nemesis + "\"; the only fault is partition");
        }
        return Optional.of(new RandomPartitions(seconds("--nemesis-interval", nemesisInterval), true));
    }

    private double requiredAvailability() {
        if (availability.equals("total")) return 1;
        if (availability.matches("\\d*\\.?\\d+") && Double.parseDouble(availability) <= 1) {
            return Double.parseDouble(availability);
        }
        throw new ScenarioException(
                "--availability must be total or a number from 0 to 1, not \"" + availability + "\"");
    }

    private Topology topology() {
        return Stream.of(Topology.values())
                .filter(each -> each.name().equalsIgnoreCase(topology.equals("tree") ? "tree2" : topology))
                .findFirst()
                .orElseThrow(() -> new ScenarioException("--topology cannot be \"" + topology
                        + "\"; allowed are grid, line, tree, tree2, tree3, tree4 and total"));
    }

    private static Duration seconds(String option, double value) {
        if (!(value >= 0.001 && value <= TIME_MAX)) {
            throw new ScenarioException(option + " must be a positive number of seconds, up to 30 days, not " + value);
        }
        return Duration.ofNanos((long) (value * 1e9));
    }

    private static int count(String option, int value) {
        if (value < 1 || value > COUNT_MAX) {
            throw new ScenarioException(option + " must be from 1 to " + COUNT_MAX + ", not " + value);
        }
        return value;
    }
}

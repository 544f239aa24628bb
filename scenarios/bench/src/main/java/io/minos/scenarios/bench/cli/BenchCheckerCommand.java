package io.minos.scenarios.bench.cli;

import io.minos.checker.txn.ConsistencyModel;
import io.minos.scenarios.bench.IsolationBench;
import io.minos.scenarios.bench.LinearBench;
import io.minos.scenarios.cli.check.SubjectOptions;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "checker",
        description = {
            "Benchmarks the checkers of linearizability and of isolation levels.",
            "It checks generated histories, both valid ones and ones with one bad read. If Go is installed, it runs "
                    + "Porcupine on the same histories. Then it checks register transactions from a simulated "
                    + "store of each isolation level. The options of one part leave out the other."
        },
        footer = {
            "  minos bench checker",
            "  minos bench checker --operations 1000000 --clients 10 --keys 1,1000 \\",
            "      --indefinite 0",
            "  minos bench checker --levels causal,snapshot-isolation --export histories"
        })
final class BenchCheckerCommand extends Subcommand {
    private static final List<String> OF_LINEARIZABILITY = List.of("--operations", "--clients", "--indefinite", "--keys",
            "--values", "--histories", "--warm-up", "--porcupine", "--logs");
    private static final List<String> OF_LEVELS = List.of("--levels", "--transactions", "--export");
    private static final Duration LEVEL_LIMIT = Duration.ofSeconds(60);

    @Option(names = "--operations", split = ",", defaultValue = "1000,10000", paramLabel = "N",
            description = "Operations per generated history (default: ${DEFAULT-VALUE}).")
    private List<Integer> operations;

    @Option(names = "--clients", split = ",", defaultValue = "5,10,20,50", paramLabel = "N",
            description = "Concurrent clients per key (default: ${DEFAULT-VALUE}).")
    private List<Integer> clients;

    @Option(names = "--indefinite", split = ",", defaultValue = "0,1,5", paramLabel = "PERCENT",
            description = "Percentage of operations that are indeterminate (default: ${DEFAULT-VALUE}).")
    private List<Double> indefinite;

    @Option(names = "--keys", split = ",", defaultValue = "1,100", paramLabel = "N",
            description = "Keys per generated history (default: ${DEFAULT-VALUE}).")
    private List<Integer> keys;

    @Option(names = "--values", split = ",", defaultValue = "5,0", paramLabel = "N",
            description = "Number of distinct values written; 0 makes every value unique (default: ${DEFAULT-VALUE}).")
    private List<Integer> values;

    @Option(names = "--histories", defaultValue = "3", paramLabel = "N",
            description = "Histories to generate for each combination of parameters (default: ${DEFAULT-VALUE}).")
    private int histories;

    @Option(names = "--limit", defaultValue = "10s", paramLabel = "TIME",
            description = "Time limit for checking one history (default: ${DEFAULT-VALUE}, and 60s for a level).")
    private String limit;

    @Option(names = "--warm-up", defaultValue = "3s", paramLabel = "TIME",
            description = "With --logs: JVM warm-up time between the cold and the warm measurement "
                    + "(default: ${DEFAULT-VALUE}).")
    private String warmUp;

    @Option(names = "--porcupine", negatable = true, defaultValue = "true", fallbackValue = "true",
            description = "Also build and measure Porcupine, which requires Go (default: true).")
    private boolean porcupine;

    @Option(names = "--logs", paramLabel = "DIR",
            description = "Also measure recorded histories, laid out as in Porcupine's test_data: Jepsen register "
                    + "logs in DIR, DIR/jepsen or DIR/jepsen-etcd, and key-value logs in DIR/kv.")
    private @Nullable Path logs;

    @Option(names = "--levels", paramLabel = "L[,L...]",
            defaultValue = "read-committed,read-atomic,causal,snapshot-isolation",
            description = "Isolation levels to measure (default: ${DEFAULT-VALUE}).")
    private String levels;

    @Option(names = "--transactions", paramLabel = "N",
            description = "Committed transactions per level (default: 1000000, and 10000 for snapshot-isolation).")
    private @Nullable Integer transactions;

    @Option(names = "--export", paramLabel = "DIR",
            description = "Also write the history of each level to DIR/LEVEL.edn, for other checkers.")
    private @Nullable Path export;

    @Option(names = "--seed", defaultValue = "1", paramLabel = "N",
            description = "Random seed for the histories (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    public Integer call() throws Exception {
        boolean positive = operations.stream().allMatch(n -> n > 0) && clients.stream().allMatch(n -> n > 0) && keys.stream().allMatch(n -> n > 0) && histories > 0;
        if (!positive) throw new ScenarioException("--operations, --clients, --keys and --histories must be positive");
        if (!values.stream().allMatch(n -> n >= 0)) throw new ScenarioException("--values must be 0 or more");
        if (!indefinite.stream().allMatch(percent -> percent >= 0 && percent < 100)) throw new ScenarioException("--indefinite must be from 0 to below 100");
        List<Double> fractions = indefinite.stream().map(percent -> percent / 100).toList();
        var plan = new LinearBench.Plan(operations, clients, fractions, keys, values, histories, RunOptions.duration(limit), logs, RunOptions.duration(warmUp), seed);
        List<ConsistencyModel> wanted = SubjectOptions.consistencyModels("--levels", levels);
        if (!IsolationBench.levels().containsAll(wanted)) throw new ScenarioException("--levels must be among " + IsolationBench.levels());
        if (transactions != null && transactions < 1) throw new ScenarioException("--transactions must be positive");
        boolean right = true;
        if (isGiven(OF_LINEARIZABILITY) || !isGiven(OF_LEVELS)) right &= new LinearBench(plan, porcupine, terminal()::println).run();
        if (isGiven(OF_LEVELS) || !isGiven(OF_LINEARIZABILITY)) right &= measure(wanted);
        return right ? 0 : ExitCodes.HARNESS_FAILED;
    }

    private boolean isGiven(List<String> options) {
        return options.stream().anyMatch(spec.commandLine().getParseResult()::hasMatchedOption);
    }

    private boolean measure(List<ConsistencyModel> wanted) throws IOException {
        var bench = new IsolationBench(transactions == null ? OptionalInt.empty() : OptionalInt.of(transactions),
                isGiven(List.of("--limit")) ? RunOptions.duration(limit) : LEVEL_LIMIT, seed);
        if (export != null) {
            Files.createDirectories(export);
            for (ConsistencyModel level : wanted) bench.export(level, export.resolve(level + ".edn"));
        }
        return bench.run(wanted, terminal()::println);
    }
}

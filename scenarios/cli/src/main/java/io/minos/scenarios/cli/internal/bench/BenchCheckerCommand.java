package io.minos.scenarios.cli.internal.bench;

import io.minos.scenarios.bench.LinearBench;
import io.minos.scenarios.cli.internal.Subcommand;
import io.minos.scenarios.internal.console.ExitCodes;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "checker",
        description = {
            "Benchmarks the linearizability checker.",
            "It checks generated histories, both valid ones and ones with one bad read. If Go is installed, it runs "
                    + "Porcupine on the same histories."
        },
        footer = {
            "  minos bench checker",
            "  minos bench checker --operations 1000000 --clients 10 --keys 1,1000 \\",
            "      --indefinite 0"
        })
final class BenchCheckerCommand extends Subcommand {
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
            description = "Time limit for checking one history (default: ${DEFAULT-VALUE}).")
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
        var plan = new LinearBench.Plan(operations, clients, fractions, keys, values, histories, Overrides.duration(limit), logs, Overrides.duration(warmUp), seed);
        boolean right = new LinearBench(plan, porcupine, terminal()::println).run();
        return right ? 0 : ExitCodes.HARNESS_FAILED;
    }
}

package io.minos.scenarios.cli.internal.bench;

import io.minos.scenarios.bench.TxnBench;
import io.minos.scenarios.cli.internal.Subcommand;
import io.minos.scenarios.console.internal.ExitCodes;
import io.minos.scenarios.scenario.ScenarioException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "txn",
        description = {
            "Benchmarks the list-append transaction checker.",
            "It checks valid histories, and histories with one planted anomaly of each kind, all of which must be "
                    + "found."
        },
        footer = {"  minos bench txn", "  minos bench txn --transactions 1000000 --seed 7"})
final class BenchTxnCommand extends Subcommand {
    private static final int TRANSACTIONS_MIN = 1_000;

    @Option(names = "--transactions", split = ",", defaultValue = "100000,300000,1000000", paramLabel = "N",
            description = "Transactions per history, at least 1000 (default: ${DEFAULT-VALUE}).")
    private List<Integer> transactions;

    @Option(names = "--seed", defaultValue = "1", paramLabel = "N",
            description = "Random seed for the transactions (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    public Integer call() {
        if (transactions.stream().anyMatch(count -> count < TRANSACTIONS_MIN)) {
            throw new ScenarioException("--transactions must be " + TRANSACTIONS_MIN + " or more");
        }
        boolean right = new TxnBench(transactions, seed, terminal()::println).run();
        return right ? 0 : ExitCodes.HARNESS_FAILED;
    }
}

package io.minos.scenarios.cli.internal.bench;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Reports;
import io.minos.scenarios.bench.mutation.MutationBench;
import io.minos.scenarios.bench.mutation.TrueHistory;
import io.minos.scenarios.bench.mutation.TrueRuns;
import io.minos.scenarios.cli.internal.Subcommand;
import io.minos.scenarios.console.internal.ExitCodes;
import io.minos.scenarios.console.internal.FailureLog;
import io.minos.scenarios.launch.internal.Destination;
import io.minos.scenarios.launch.internal.RunSeries;
import io.minos.scenarios.logs.internal.PlainText;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.sim.Swarm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "mutations",
        description = {
            "Tests the checkers with corrupted histories.",
            "It changes one field or element of a real history so that the history becomes impossible, and expects "
                    + "INVALID for each such copy. What no loss, repetition or delay explains must stay INVALID under "
                    + "every excuse. Without RUN, it first records histories from the simulator, each "
                    + "installed store, an adapter and each Maelstrom workload."
        },
        footer = {"  minos bench mutations", "  minos bench mutations --etcd /opt/etcd-3.6/etcd", "  minos bench mutations runs/mine --each 3"})
final class BenchMutationsCommand extends Subcommand {
    @Parameters(arity = "0..*", paramLabel = "RUN", description = "Run directories whose histories to mutate.")
    private List<Path> runs = List.of();

    @Option(names = "--each", defaultValue = "1", paramLabel = "N",
            description = "Mutations per field and kind of edit, in each half of a history "
                    + "(default: ${DEFAULT-VALUE}).")
    private int each;

    @Option(names = "--simulations", defaultValue = "4", paramLabel = "N",
            description = "Without RUN: number of simulated histories (default: ${DEFAULT-VALUE}).")
    private int simulations;

    @Option(names = "--etcd", paramLabel = "PATH",
            description = "Without RUN: the etcd binary to record (default: etcd from the PATH).")
    private Optional<Path> etcd = Optional.empty();

    @Option(names = "--out", defaultValue = "runs", paramLabel = "DIR",
            description = "Directory for the temporary runs (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(names = "--seed", defaultValue = "1", paramLabel = "N",
            description = "Random seed for the runs and the mutations (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    public Integer call() throws IOException {
        if (each < 1 || simulations < 0) {
            throw new ScenarioException("--each must be positive, and --simulations not negative");
        }
        for (Path run : runs) {
            if (!Files.isRegularFile(run.resolve(Reports.HISTORY))) {
                throw new ScenarioException("there is no run in " + run + ": it has no " + Reports.HISTORY);
            }
        }
        PrintWriter terminal = terminal();
        MutationBench bench = new MutationBench(each, seed, line -> {
            terminal.println(line);
            terminal.flush();
        });
        try {
            runs.forEach(run -> bench.add(TrueHistory.recorded(run.toString(), run)));
        } catch (HarnessFailure damaged) {
            throw new ScenarioException(damaged.getMessage());
        }
        if (runs.isEmpty()) {
            LongStream.range(seed, seed + simulations).forEach(one -> bench.add(TrueHistory.simulated(Swarm.draw(one), one)));
            record(bench);
        }
        return bench.conclude() ? 0 : ExitCodes.HARNESS_FAILED;
    }

    private void record(MutationBench bench) throws IOException {
        try (var scratch = new ScratchDirectory(out)) {
            int number = 0;
            String target = etcd.map(path -> "etcd:" + path).orElse("etcd");
            for (var planned : TrueRuns.planned(ENVIRONMENT, target, scratch.path).entrySet()) {
                Path run = scratch.path.resolve("run-" + number++);
                problem(planned.getValue(), run).ifPresentOrElse(why -> bench.leaveOut(planned.getKey(), why),
                        () -> bench.add(TrueHistory.recorded(planned.getKey(), run)));
            }
        }
    }

    /** Performs a run, and returns why it has no verdict. */
    private Optional<String> problem(LongFunction<RunSeries.Part> planned, Path run) {
        try {
            Judgement judgement = planned.apply(seed)
                    .perform(Destination.empty(run), new PrintWriter(Writer.nullWriter()));
            return judgement.failed() ? Optional.of("the harness failed") : Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(PlainText.line(FailureLog.complaint(e)));
        }
    }
}

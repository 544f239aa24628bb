package io.minos.scenarios.cli.sim;

import io.minos.checker.history.Quantity;
import io.minos.format.Quantities;
import io.minos.reports.summary.CommandSummary;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.SeedRange;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.SimulatedScenario;
import io.minos.scenarios.sim.Violation;
import io.minos.scenarios.sim.search.SearchResult;
import io.minos.scenarios.sim.search.SeedSearch;
import java.io.BufferedWriter;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "sim",
        subcommands = {ShrinkCommand.class, MutantsCommand.class},
        description = {
            "Runs a deterministic simulation of a cluster of reference nodes.",
            "One seed determines the network, disks, clocks, faults and load. The history is checked like that of a "
                    + "real run."
        },
        footer = {
            "  minos sim --seed 7               # a scenario generated from seed 7",
            "  minos sim partitions --seed 7    # a built-in scenario",
            "  minos sim --seeds 1..1000 --jobs 2",
            "  minos sim --until-failure --time-limit 10m",
            "  minos sim shrink --seed 7        # shrink a failing seed",
            "  minos sim mutants                # test whether planted bugs are caught",
            "",
            "Exit codes: 0 valid, 1 invalid, 2 unknown, 254 usage error, 255 harness error."
        })
public final class SimCommand extends Subcommand {
    /** Of each promise so many violations are told when they are found; the total counts all. */
    private static final int TOLD_MAX = 3;

    @Mixin
    private SimulationOptions simulation;

    @Option(names = "--seed", paramLabel = "N",
            description = "Random seed (default: from the scenario, otherwise random). With --until-failure: the "
                    + "first seed (default: random).")
    private @Nullable Long seed;

    @Option(names = "--seeds", paramLabel = "A..B", description = "Run every seed in this range, such as 1..1000.")
    private @Nullable String seeds;

    @Option(names = "--until-failure", description = "Run consecutive seeds until one fails.")
    private boolean untilFailure;

    @Option(names = "--time-limit", paramLabel = "TIME",
            description = "With --seeds or --until-failure: start no new seed after this much real time, such as 10m "
                    + "(default: no limit). For the duration of the load, see --seconds-simulated.")
    private @Nullable String timeLimit;

    @Option(names = "--jobs", paramLabel = "J",
            description = "With --seeds or --until-failure: number of seeds to run in parallel (default: the number "
                    + "of cores).")
    private @Nullable Integer jobs;

    @Option(names = "--log", paramLabel = "FILE",
            description = "Write every simulation event to this file. Single seed only.")
    private @Nullable Path log;

    @Option(names = "--keep", description = "Write the run directory even if the verdict is VALID. Single seed only.")
    private boolean keep;

    @Option(names = "--out", paramLabel = "DIR", defaultValue = "runs",
            description = "Parent directory for the run directories of failed or kept seeds "
                    + "(default: ${DEFAULT-VALUE}).")
    private Path out;

    private final Map<String, Integer> told = new TreeMap<>();

    @Override
    public Integer call() throws Exception {
        LongFunction<SimulatedScenario> scenarios = simulation.scenarios();
        if (seeds != null || untilFailure) {
            return many(scenarios);
        }
        if (timeLimit != null || jobs != null) {
            throw new ScenarioException("--time-limit and --jobs are for many seeds: --seeds or --until-failure");
        }
        long chosen = seed != null ? seed : simulation.seed().orElseGet(RunPlanner::freshSeed);
        return one(scenarios.apply(chosen), chosen);
    }

    private int one(SimulatedScenario scenario, long chosen) throws Exception {
        PrintWriter terminal = terminal();
        terminal.println("SEED=" + chosen);
        PlainText.document(terminal, scenario.describe());
        terminal.flush();
        long start = System.nanoTime();
        Played played;
        try {
            played = played(scenario, chosen);
        } catch (IllegalStateException e) {
            throw failures().harnessFailure(e, chosen);
        }
        Duration load = played.scenario().scenario().duration();
        if (!load.equals(scenario.scenario().duration())) {
            terminal.println("extended   to duration=" + Quantities.duration(load) + ", because a check lacked evidence");
        }
        terminal.println();
        terminal.println(SimulationText.result(played, System.nanoTime() - start));
        if (played.violation().isPresent() || keep) {
            failures().tell(played);
        } else {
            played.doubts().forEach(doubt -> terminal.println("  " + doubt));
        }
        terminal.println("SEED=" + chosen);
        return summarized(SimulationText.verdict(played).exitCode(), "Seed " + chosen + " was simulated.",
                Stream.concat(played.violation().map(SimulationText::violation).stream(), played.doubts().stream()));
    }

    private Played played(SimulatedScenario scenario, long chosen) throws Exception {
        if (log == null) {
            return SimulatedRun.play(scenario, chosen);
        }
        try (BufferedWriter file = Files.newBufferedWriter(log); PrintWriter lines = new PrintWriter(file)) {
            return SimulatedRun.play(scenario, chosen, lines::println);
        }
    }

    private SimulationFailures failures() {
        return new SimulationFailures(terminal(), simulation, out);
    }

    private int many(LongFunction<SimulatedScenario> scenarios) throws Exception {
        SeedRange range = range();
        long start = System.nanoTime();
        long limit = Optional.ofNullable(timeLimit).map(RunOptions::duration).map(Duration::toNanos).orElse(Long.MAX_VALUE);
        PrintWriter terminal = terminal();
        SeedSearch campaign = campaign(range, scenarios);
        SearchResult tally;
        try (var interruption = new Interruption(terminal, () -> SimulationText.total(campaign.tally(), System.nanoTime() - start))) {
            terminal.println("SEEDS=" + range);
            Supplier<String> progress = () -> SimulationText.progress(campaign.tally(), System.nanoTime() - start);
            try (var printer = ProgressLine.of(progress, progress, terminal)) {
                var begun = new AtomicBoolean(); // the first seed is played however short the limit, so that something is checked
                tally = campaign.run(() -> begun.getAndSet(true) && System.nanoTime() - start > limit);
            }
        }
        terminal.println();
        terminal.println(SimulationText.total(tally, System.nanoTime() - start));
        failures().tell(tally, scenarios);
        terminal.println("SEEDS=" + range);
        return summarized(SimulationText.exitCode(tally), "Of " + Quantity.of(tally.seeds(), "simulated seed") + ", "
                + tally.invalid() + " had a violation and " + tally.undecided() + " gave too little evidence.",
                tally.violations().values().stream().map(found -> SimulationText.found(found, true).strip()));
    }

    /** The default of {@code --out} is shared with all other commands, so it gets no summary. */
    private int summarized(int exitCode, String sentence, Stream<String> problems) {
        if (spec.commandLine().getParseResult().hasMatchedOption("--out")) {
            String word = CommandSummary.word(exitCode);
            String reason = Stream.concat(Stream.of(sentence), problems).collect(Collectors.joining(" "));
            new CommandSummary("sim").add("simulation", word, exitCode, reason, null)
                    .write(out, word, exitCode, sentence, this::warn);
        }
        return exitCode;
    }

    private SeedRange range() {
        if (log != null || keep) {
            throw new ScenarioException("--log and --keep are for one seed");
        }
        if (seeds != null && seed != null) {
            throw new ScenarioException("--seed and --seeds are mutually exclusive");
        }
        if (seeds != null) {
            return SeedRange.parse(seeds);
        }
        return new SeedRange(seed != null ? seed : RunPlanner.freshSeed(), Long.MAX_VALUE);
    }

    private SeedSearch campaign(SeedRange range, LongFunction<SimulatedScenario> scenarios) {
        int threads = jobs != null ? jobs : Runtime.getRuntime().availableProcessors();
        if (threads < 1) {
            throw new ScenarioException("--jobs must be positive, not " + threads);
        }
        return new SeedSearch(new SeedSearch.Plan(range.first(), range.last(), threads, untilFailure), scenarios, SimulatedRun::play, this::found);
    }

    /** The first few are told at once, for who would rather not wait for the end. */
    private void found(Played played) {
        Violation violation = played.violation().orElseThrow();
        if (told.merge(violation.promise(), 1, Integer::sum) <= TOLD_MAX) {
            terminal().println("seed " + played.seed() + "  " + violation.promise());
        }
    }
}

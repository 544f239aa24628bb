package io.minos.junit.harness;

import io.minos.checker.history.Quantity;
import io.minos.junit.port.Judged;
import io.minos.junit.port.RunPlan;
import io.minos.node.mutant.Mutant;
import io.minos.node.mutant.Planted;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.SimulatedScenario;
import io.minos.scenarios.sim.SimulatedScenarioFile;
import io.minos.scenarios.sim.Swarm;
import io.minos.scenarios.sim.search.SearchResult;
import io.minos.scenarios.sim.search.SeedSearch;
import io.minos.scenarios.sim.search.SimulationDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Many seeds in memory, as {@code minos sim --seeds} plays them, until one fails. */
final class Simulation {
    private final Installation installation;
    private final TestOptions options;
    private final ConcurrentSkipListSet<Played> failures =
            new ConcurrentSkipListSet<>(Comparator.comparingLong(Played::seed));

    Simulation(Installation installation, RunPlan plan) {
        this.installation = installation;
        this.options = new TestOptions(plan);
        if (plan.of("baseline").isPresent()) {
            throw new ScenarioException(
                    "baseline does not apply to a simulation, which ends at any violation; remove it");
        }
        for (String real : List.of("target", "workloads", "hosts")) {
            if (plan.of(real).isPresent()) {
                throw new ScenarioException(real
                        + " is for real runs; a simulation takes it from the scenario, and runs the reference node");
            }
        }
    }

    Judged perform(Path directory) throws Exception {
        LongFunction<SimulatedScenario> scenarios = scenarios();
        long first = options.seed()
                .or(() -> named().flatMap(scenario ->
                        scenario.scenario().seed().stream().boxed().findFirst()))
                .orElseGet(RunPlanner::freshSeed);
        long last = first + options.seeds() - 1;
        options.mutant().ifPresent(Installation::requireMutant);
        try (Planted bug =
                options.mutant().flatMap(Mutant::find).map(Planted::plant).orElse(null)) {
            SearchResult tally = played(
                    new SeedSearch.Plan(first, last, Runtime.getRuntime().availableProcessors(), true), scenarios);
            return failures.isEmpty() ? summary(tally, first, last) : failure(failures.first(), directory);
        }
    }

    private LongFunction<SimulatedScenario> scenarios() {
        RunOptions overrides = options.ofRun();
        Optional<SimulatedScenario> named = named();
        return seed -> named.orElseGet(() -> Swarm.draw(seed, overrides));
    }

    private Optional<SimulatedScenario> named() {
        return options.scenario().map(name -> SimulatedScenarioFile.find(name, options.ofRun()));
    }

    private SearchResult played(SeedSearch.Plan plan, LongFunction<SimulatedScenario> scenarios)
            throws InterruptedException {
        var over = new AtomicBoolean();
        try {
            return new SeedSearch(plan, scenarios, SimulatedRun::play, failures::add).run(over::get);
        } finally {
            over.set(true); // for those that still play, if this thread was interrupted
        }
    }

    private static Judged summary(SearchResult tally, long first, long last) {
        tally.firstFailure().ifPresent(failure -> {
            throw new IllegalStateException(
                    "seed " + failure.seed() + " could not be simulated: "
                            + failure.cause().getMessage(),
                    failure.cause());
        });
        String seeds = first == last ? "seed " + first : "seeds " + first + " to " + last;
        String text = switch (tally.verdict()) {
            case VALID -> "VALID: Every checked guarantee held in " + Quantity.of(tally.seeds(), "simulation") + ", ";
            default ->
                "UNKNOWN: No violation was found, and " + tally.undecided() + " of "
                        + Quantity.of(tally.seeds(), "simulation") + " gave a check too little evidence, ";
        };
        return new Judged(Judged.Outcome.valueOf(tally.verdict().name()), text + seeds + ".", first, Optional.empty());
    }

    /** Plays the seed once more, for its history and its reports. */
    private Judged failure(Played played, Path directory) throws Exception {
        String again = command(null, played.seed());
        var origin = new SimulationDirectory.Origin(again, Version.MINOS, RunOptions.TIME_PER_CHECK);
        return VerdictText.of(
                SimulationDirectory.write(directory, played, SimulatedRun::play, origin),
                directory,
                "again   " + again,
                Optional.of(command("shrink", played.seed())));
    }

    private String command(@Nullable String subcommand, long seed) {
        return installation
                .planting(options.mutant())
                .line("sim", subcommand)
                .argument(options.scenario().orElse(null))
                .with(
                        "--seconds-simulated",
                        options.ofRun().duration().map(Simulation::seconds).orElse(null))
                .with("--nodes", options.plan().of("nodes").orElse(null))
                .with("--rate", options.plan().of("rate").orElse(null))
                .with("--seed", seed)
                .toString();
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1e3;
    }
}

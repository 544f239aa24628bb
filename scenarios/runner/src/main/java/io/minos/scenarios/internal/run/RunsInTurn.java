package io.minos.scenarios.internal.run;

import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.SeedRange;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.suite.Suite;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The runs that a comparison needs, A B B A …: a machine that gets warm or busy favours neither side.
 *
 * @param targets A's and B's
 */
public record RunsInTurn(List<String> targets, List<String> scenarios, SeedRange seeds, @Nullable String timeLimit) {
    /** Where the runs of A and of B go. */
    public static final List<String> SIDES = List.of("a", "b");

    public RunsInTurn {
        targets.stream().filter(target -> !ScenarioFile.isTarget(target)).findFirst().ifPresent(wrong -> {
            throw new ScenarioException("--targets cannot have \"" + wrong + "\"; allowed are " + String.join(", ", Stores.targets()));
        });
        if (seeds.exceeds(Suite.RUNS_MAX)) {
            throw new ScenarioException("--seeds " + seeds + " are more than " + Suite.RUNS_MAX + " runs");
        }
    }

    /** @param name with its side before it: {@code a/smoke-7} */
    public record Part(String name, RunSeries.Part run) implements RunSeries.Part {
        @Override
        public Duration length() {
            return run.length();
        }

        @Override
        public Judgement perform(Path directory, PrintWriter terminal) {
            return run.perform(directory, terminal);
        }
    }

    /** Everything that can be wrong is found out here, before anything starts. */
    public List<Part> planned(RunEnvironment environment) {
        List<Part> runs = new ArrayList<>();
        var planner = new RunPlanner(environment);
        for (String scenario : scenarios) {
            for (long seed = seeds.first(); seed <= seeds.last(); seed++) {
                int first = runs.size() / SIDES.size() % SIDES.size();
                runs.add(planned(environment, planner, scenario, seed, first));
                runs.add(planned(environment, planner, scenario, seed, 1 - first));
            }
        }
        return runs;
    }

    private Part planned(RunEnvironment environment, RunPlanner planner, String name, long seed, int side) {
        RunRequest request = new RunRequest(environment).target(targets.get(side)).timeLimit(timeLimit);
        RunSeries.Part run = planner.plan(name, request.scenario(name)).run().with(seed, request.command(name, seed));
        return new Part(SIDES.get(side) + "/" + run.name(), run);
    }
}

package io.minos.scenarios.launch;

import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.SeedRange;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.Stores;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        targets.stream().filter(target -> !StoreTarget.isKnown(target)).findFirst().ifPresent(wrong -> {
            throw new ScenarioException("--targets cannot have \"" + wrong + "\"; allowed are " + String.join(", ", Stores.targets()));
        });
    }

    /** Everything that can be wrong is found out here, before anything starts. A name has its side: {@code a/smoke-7}. */
    public List<RunSeries.Part> planned(RunEnvironment environment) {
        List<RunSeries.Part> runs = new ArrayList<>();
        var planner = new RunPlanner(environment, Map.of());
        for (String scenario : scenarios) {
            for (long seed : RunSeries.seeds(seeds)) {
                int first = runs.size() / SIDES.size() % SIDES.size();
                runs.add(planned(environment, planner, scenario, seed, first));
                runs.add(planned(environment, planner, scenario, seed, 1 - first));
            }
        }
        return runs;
    }

    private RunSeries.Part planned(RunEnvironment environment, RunPlanner planner, String name, long seed, int side) {
        RunRequest request = new RunRequest(environment).target(targets.get(side)).timeLimit(timeLimit);
        RunSeries.Part run = planner.plan(name, request.scenario(name)).run().with(seed, request.command(name, seed));
        return new RunSeries.Renamed(SIDES.get(side) + "/" + run.name(), run, () -> { });
    }
}

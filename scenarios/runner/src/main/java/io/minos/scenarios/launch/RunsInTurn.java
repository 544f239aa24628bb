package io.minos.scenarios.launch;

import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.SeedRange;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.Stores;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The runs that a comparison needs, A B B A …: a machine that gets warm or busy favours neither side.
 *
 * @param targets A's and B's
 */
public record RunsInTurn(
        List<String> targets,
        List<String> scenarios,
        SeedRange seeds,
        @Nullable String timeLimit) {
    /** Where the runs of A and of B go. */
    public static final List<String> SIDES = List.of("a", "b");

    public RunsInTurn {
        targets.stream()
                .filter(target -> !StoreTarget.isKnown(target))
                .findFirst()
                .ifPresent(wrong -> {
                    throw new ScenarioException("--targets cannot have \"" + wrong + "\"; allowed are "
                            + String.join(", ", Stores.targets()));
                });
    }

    /** Finds out whatever is wrong before anything starts. A name has its side, as in {@code a/smoke-7}. */
    public List<PlannedRun> planned(RunEnvironment environment) {
        List<PlannedRun> runs = new ArrayList<>();
        for (String scenario : scenarios) {
            List<RunPlanner.Planned> plans = targets.stream()
                    .map(target -> new RunPlanner(
                            environment,
                            RunOptions.NONE.with(RunOption.TARGET, target).with(RunOption.TIME_LIMIT, timeLimit)))
                    .map(planner -> planner.plan(scenario, planner.scenario(scenario)))
                    .toList();
            for (long seed : RunSeries.seeds(seeds)) {
                int first = runs.size() / SIDES.size() % SIDES.size();
                for (int side : List.of(first, 1 - first)) {
                    PlannedRun run = plans.get(side).run(seed);
                    runs.add(run.performedAs(SIDES.get(side) + "/" + run.name(), run::perform));
                }
            }
        }
        return runs;
    }
}

package io.minos.scenarios.cli;

import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.catalogue.Catalogue;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.Scenario;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The runs that a comparison needs, A B B A …: a machine that gets warm or busy favours neither side.
 *
 * @param targets A's and B's
 */
record RunsInTurn(List<String> targets, List<String> scenarios, SeedRange seeds, @Nullable String timeLimit) {
    /** Where the runs of A and of B go. */
    static final List<String> SIDES = List.of("a", "b");

    RunsInTurn {
        if (targets.size() != SIDES.size()) {
            throw new ScenarioException("--targets takes two, such as etcd:OLD,etcd:NEW");
        }
        targets.stream().filter(target -> !ScenarioFile.isTarget(target)).findFirst().ifPresent(wrong -> {
            throw new ScenarioException("--targets cannot have \"" + wrong + "\"; allowed are " + String.join(", ", Stores.targets()));
        });
        if (seeds.exceeds(Suite.RUNS_MAX)) {
            throw new ScenarioException("--seeds " + seeds + " are more than " + Suite.RUNS_MAX + " runs");
        }
    }

    /** @param name with its side before it: {@code a/smoke-7} */
    record Part(String name, RunSeries.Part run) implements RunSeries.Part {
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
    List<Part> planned() {
        List<Part> runs = new ArrayList<>();
        var planner = new RunPlanner();
        for (String scenario : scenarios) {
            for (long seed = seeds.first(); seed <= seeds.last(); seed++) {
                int first = runs.size() / SIDES.size() % SIDES.size();
                runs.add(planned(planner, scenario, seed, first));
                runs.add(planned(planner, scenario, seed, 1 - first));
            }
        }
        return runs;
    }

    private Part planned(RunPlanner planner, String name, long seed, int side) {
        String target = targets.get(side);
        Scenario scenario = Catalogue.find(name, new Overrides(Optional.of(target), Optional.empty(), Optional.ofNullable(timeLimit).map(Overrides::duration), Optional.empty(), Optional.empty()));
        String again = new RunLine("run", name).with("--target", target).with("--time-limit", timeLimit).with("--seed", seed).toString();
        RunSeries.Part run = planner.plan(name, scenario).run().with(seed, again);
        return new Part(SIDES.get(side) + "/" + run.name(), run);
    }
}

package io.minos.junit.harness;

import io.minos.junit.port.Judged;
import io.minos.scenarios.hunt.HuntLimits;
import io.minos.scenarios.launch.DrawnRuns;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A hunt that ends at its first new finding, as {@code minos hunt --fail-fast} does. */
record RealHunt(Installation installation, TestOptions options) {
    private static final Duration SHRINK_TIME = Duration.ofMinutes(5);

    Judged perform(Path directory) throws IOException, InterruptedException {
        for (String element : List.of("nodes", "timeLimit", "rate", "workloads", "simulated")) {
            if (options.plan().of(element).isPresent()) {
                throw new ScenarioException(element + " does not apply to a hunt, which draws its scenarios; remove it."
                        + " A hunt takes the nodes and your own workloads from the scenario file");
            }
        }
        Installation environment =
                installation.planting(options.mutant()).accepting(options.plan().of("baseline"));
        long seed = options.seed().orElseGet(RunPlanner::freshSeed);
        HuntLimits limits = DrawnRuns.limits(
                environment,
                seed,
                options.plan().of("hunt").map(RunOptions::duration),
                options.seeds() > 1 ? options.seeds() : null,
                SHRINK_TIME,
                true);
        RunOptions given = options.ofRun();
        var printed = new StringWriter();
        DrawnRuns runs = DrawnRuns.of(
                environment,
                options.scenario(),
                given.target().stream().toList(),
                given.with(RunOption.FAIL_FAST, true));
        runs.machineLacks().forEach(HarnessLog::warn);
        DrawnRuns.HuntVerdict ended =
                runs.verdict(directory, OptionalLong.of(seed), limits, PlainText.on(new PrintWriter(printed)));
        return new Judged(
                Judged.Outcome.valueOf(ended.verdict().name()),
                ended.headline() + "\n\n" + printed,
                seed,
                Optional.of(directory),
                Judged.Outcome.valueOf(ended.withoutAccepted().name()));
    }
}

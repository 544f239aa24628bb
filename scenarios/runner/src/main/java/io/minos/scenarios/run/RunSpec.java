package io.minos.scenarios.run;

import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;

/**
 * All that one run needs besides its cluster.
 *
 * @param written the scenario as its file has it, before the options changed it
 * @param seed of all that is random in the run
 * @param command repeats this very run
 * @param directory the run's own, which it creates; the empty path while the run is only planned
 */
public record RunSpec(
        Scenario scenario, Scenario written, long seed, String command, RunOptions options, Path directory) {
    /** Specifies a run of a scenario as it is written. */
    public RunSpec(Scenario scenario, long seed, String command) {
        this(scenario, scenario, seed, command, RunOptions.NONE, Path.of(""));
    }

    public RunSpec in(Path other) {
        return new RunSpec(scenario, written, seed, command, options, other);
    }

    public RunSpec with(RunOption option, Object value) {
        return new RunSpec(scenario, written, seed, command, options.with(option, value), directory);
    }

    /** Returns a run within this one, such as a segment. */
    public RunSpec part(Scenario played, long itsSeed, Path itsDirectory) {
        return new RunSpec(played, written, itsSeed, command, options.with(RunOption.KEEP, false), itsDirectory);
    }

    /** Returns the name of its directory. */
    public String name() {
        return scenario.name() + "-" + seed;
    }

    /** Returns whether the nodes' data is kept after a pass too. */
    public boolean keepData() {
        return options.has(RunOption.KEEP);
    }

    /** Returns whether the history is judged during the load, which ends at the first violation. */
    public boolean failFast() {
        return options.has(RunOption.FAIL_FAST);
    }

    public Duration timePerCheck() {
        return options.timePerCheck();
    }
}

package io.minos.scenarios.launch;

import io.minos.format.Typos;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.run.hold.HoldOption;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a run takes from the program that starts it. The defaults suit a JVM that Minos shares with other code, such as
 * tests; the command line overrides them.
 */
public interface RunEnvironment {
    /** Returns whether Minos has this JVM to itself, so that a signal ends a run and the JVM can be started again. */
    default boolean ownsProcess() {
        return false;
    }

    /** Returns the findings that a run's reports call known. */
    default Baseline baseline() {
        return Baseline.NONE;
    }

    /** Returns how a cluster is to be held at its first violation, if it is. */
    default Optional<HoldOption> hold() {
        return Optional.empty();
    }

    /** Returns the bug that is planted in the reference node. */
    default Optional<String> mutant() {
        return Launcher.mutant();
    }

    /** Returns the start of a command line that repeats a run. */
    default RunLine line(String verb, @Nullable String scenario) {
        return new RunLine(verb, scenario);
    }

    /** Returns what messages call an option of the command line, such as {@code --hosts}. */
    default String parameter(String option) {
        return option.equals("--workload") ? "workloads" : option.substring("--".length());
    }

    /** Is called before a run, with the directory in which its log belongs. */
    default void logInto(Path directory) {}

    /** @throws ScenarioException if there is no such store, or it is not installed */
    default StoreProgram program(StoreTarget target) {
        if (target.endpoints().isPresent()) {
            throw new ScenarioException("only 'minos run' tests an existing cluster");
        }
        requireTarget(target.toString());
        try {
            return Stores.program(target.toString());
        } catch (IOException | IllegalArgumentException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    /** @throws ScenarioException if the target names no store */
    default void requireTarget(String target) {
        if (!StoreTarget.isKnown(target) && target.matches(".*\\.ya?ml")) {
            throw new ScenarioException(parameter("--target") + " cannot be a file; for the store that the file "
                    + "describes, write program:" + target);
        } else if (!StoreTarget.isKnown(target)) {
            throw new ScenarioException(parameter("--target") + " cannot be \"" + target + "\"; allowed are "
                    + String.join(", ", Stores.targets()) + Typos.hint(target, Stores.targets()));
        }
    }

    /** @throws ScenarioException if the options name no store, or their hosts cannot be read */
    default void require(RunOptions options) {
        options.target().ifPresent(this::requireTarget);
        options.get(RunOption.HOSTS).ifPresent(hosts -> Hosts.parse(parameter(RunOption.HOSTS.flag()), hosts));
    }
}

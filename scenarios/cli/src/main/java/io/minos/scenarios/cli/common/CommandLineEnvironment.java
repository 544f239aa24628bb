package io.minos.scenarios.cli.common;

import io.minos.reports.finding.Baseline;
import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.run.hold.HoldOption;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.reference.ReferenceNode;
import java.nio.file.Path;
import java.util.Optional;

/** The environment of the runs that a command starts. */
public record CommandLineEnvironment(Baseline baseline, Optional<HoldOption> hold) implements RunEnvironment {

    public static final CommandLineEnvironment INSTANCE = new CommandLineEnvironment(Baseline.NONE);

    public CommandLineEnvironment(Baseline baseline) {
        this(baseline, Optional.empty());
    }

    @Override
    public boolean ownsProcess() {
        return true;
    }

    @Override
    public String parameter(String option) {
        return option;
    }

    @Override
    public void logInto(Path directory) {
        RunLog.in(directory);
    }

    @Override
    public StoreProgram program(StoreTarget target) {
        StoreProgram program = RunEnvironment.super.program(target);
        if (mutant().isPresent() && !(program instanceof ReferenceNode)) {
            throw new ScenarioException(
                    "--mutant " + mutant().get() + " requires --target reference (got " + program.name() + ")");
        }
        return program;
    }
}

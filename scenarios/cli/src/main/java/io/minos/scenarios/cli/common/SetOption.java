package io.minos.scenarios.cli.common;

import io.minos.scenarios.scenario.RunOptions;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The option that gives values to a scenario's parameters and to a store's settings. */
public final class SetOption {
    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description = "Set a parameter of the scenario or a setting of the store. Repeat it for several.")
    private List<String> assignments = List.of();

    public Map<String, String> values() {
        return RunOptions.assignments(assignments);
    }
}

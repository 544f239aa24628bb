package io.minos.scenarios.cli.check;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.judge.custom.CustomChecks;
import io.minos.checker.workload.Specification;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.WorkloadRegistry;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.Template;
import io.minos.scenarios.scenario.workload.AdapterWorkload;
import io.minos.scenarios.store.Executables;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * A user's model or checker, as {@code --model} names it.
 *
 * @param command empty for a class
 */
record OwnModel(String name, List<String> command, Supplier<Specification> specifications) {
    /** Returns whether a name is no built-in model's. A class has a dot, and a command has a slash or a blank. */
    static boolean isNamedBy(String name) {
        return name.contains(".") || isCommand(name);
    }

    private static boolean isCommand(String name) {
        return name.contains("/") || name.contains(" ");
    }

    static OwnModel named(String name) {
        try {
            if (!isCommand(name)) {
                Specification instance = WorkloadRegistry.instance(name, Specification.class);
                return new OwnModel(name, List.of(), () -> instance);
            }
            List<String> command = Template.words(name);
            Executables.missing("model", command, Path.of("").toAbsolutePath()).ifPresent(missing -> {
                throw new IllegalArgumentException(missing);
            });
            return new OwnModel("model", command, AdapterWorkload.judging("", command)::specification);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("--model: " + e.getMessage());
        }
    }

    /** Returns the workloads that this model judges in a history of Minos's format. */
    List<WorkloadDefinition> workloadsOf(History history, Path file) {
        List<String> kinds = command.isEmpty() ? List.of() : CustomChecks.kindsForPrograms(history);
        if (kinds.isEmpty()) {
            throw new HarnessFailure(file + " is a run of Minos, which names its workloads' "
                    + (command.isEmpty() ? "classes" : "models") + " itself: omit --model");
        }
        return kinds.stream()
                .<WorkloadDefinition>map(kind -> AdapterWorkload.judging(kind, command))
                .toList();
    }
}

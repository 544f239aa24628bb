package io.minos.scenarios.shrink;

import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.scenario.Components;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Simplifies the options of a workload: switches are turned off, and numbers and times get their defaults. */
final class PlainWorkloads {
    private static final int STEPS_MAX = 10;

    private PlainWorkloads() {}

    /** Returns the plain value of each option that does not have it. */
    static Map<String, Object> extras(WorkloadDefinition workload) {
        Map<String, Object> extras = new LinkedHashMap<>();
        if (!(workload instanceof Record options)) {
            return extras;
        }
        Map<String, Object> defaults = defaults(options);
        Components.of(options).forEach((name, value) -> {
            // A switch is never turned on, since it may trigger a known bug that the run had avoided.
            Object plain = value instanceof Boolean ? Boolean.FALSE : defaults.get(name);
            boolean isOption = value instanceof Boolean || value instanceof Integer || value instanceof Duration;
            if (isOption && defaults.containsKey(name) && !Objects.equals(value, plain)) {
                extras.put(name, plain);
            }
        });
        return extras;
    }

    /** A workload that a file defines has no constructor without arguments, and so no defaults. */
    private static Map<String, Object> defaults(Record workload) {
        try {
            return Components.of(workload.getClass().getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            return Map.of();
        }
    }

    /** Returns how often a user's workload can be made smaller. Built-in ones are plainest with their defaults. */
    static int stepsToSmallest(WorkloadDefinition workload) {
        WorkloadDefinition definition = workload;
        int steps = 0;
        while (steps < STEPS_MAX
                && definition.huntDraw().rank() == WorkloadDefinition.Draw.UNRANKED
                && !definition.smaller().equals(definition)) {
            definition = definition.smaller();
            steps++;
        }
        return steps;
    }

    /** Returns the workload with all options plain, and with each single one. */
    static Stream<WorkloadDefinition> variants(WorkloadDefinition workload) {
        Map<String, Object> extras = extras(workload);
        if (extras.isEmpty()) {
            return Stream.empty();
        }
        Stream<Map<String, Object>> singles = extras.keySet().stream().map(name -> Map.of(name, extras.get(name)));
        return Stream.concat(Stream.of(extras), singles)
                .flatMap(changes -> ScenarioReductions.copy((Record) workload, changes).stream())
                .map(plain -> (WorkloadDefinition) plain)
                .distinct();
    }
}

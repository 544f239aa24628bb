package io.minos.scenarios.shrink;

import io.minos.checker.internal.discovery.WorkloadRegistry;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.Workload;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Simplifies the options of a workload: switches are turned off, and numbers and times get their defaults. */
final class PlainWorkloads {
    private PlainWorkloads() {}

    /** Returns the plain value of each option that does not have it. */
    static Map<String, Object> extras(Workload workload) {
        Map<String, Object> defaults = Components.of((Record) WorkloadRegistry.named(workload.kind()).orElseThrow());
        Map<String, Object> extras = new LinkedHashMap<>();
        Components.of((Record) workload.definition()).forEach((name, value) -> {
            // A switch is never turned on, since it may trigger a known bug that the run had avoided.
            Object plain = value instanceof Boolean ? Boolean.FALSE : defaults.get(name);
            if (!value.equals(plain)) {
                extras.put(name, plain);
            }
        });
        return extras;
    }

    /** Returns the workload with all options plain, and with each single one. */
    static Stream<Workload> variants(Workload workload) {
        Map<String, Object> extras = extras(workload);
        Stream<Map<String, Object>> singles = extras.keySet().stream().map(name -> Map.of(name, extras.get(name)));
        return Stream.concat(Stream.of(extras), singles)
                .flatMap(changes -> ScenarioReductions.copy((Record) workload.definition(), changes).stream())
                .map(plain -> Workload.of((WorkloadDefinition) plain)).distinct();
    }
}

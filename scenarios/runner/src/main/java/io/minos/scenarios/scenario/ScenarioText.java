package io.minos.scenarios.scenario;

import io.minos.checker.workload.WorkloadDefinition;
import io.minos.format.YamlOutput;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import java.util.List;
import java.util.Map;

/** Writes the text that {@link ScenarioFile} reads as the same scenario. */
public final class ScenarioText {
    private ScenarioText() {}

    /** Returns a whole file, with most defaults written out. */
    public static String full(Scenario scenario) {
        return YamlOutput.lines(ScenarioForm.TOP.write(scenario, false));
    }

    /** Returns a file for people to read, which has the options of workloads and the like only where they differ. */
    public static String brief(Scenario scenario) {
        return YamlOutput.lines(ScenarioForm.TOP.write(scenario, true));
    }

    /** Returns a workload's keys and values as a file has them, beginning with its kind. */
    public static Map<String, Object> workload(WorkloadDefinition workload) {
        return WorkloadForm.written(workload);
    }

    /** Returns the part of a file that has its episodes. */
    public static String episodes(Scenario scenario) {
        return scenario.episodes().isEmpty() ? "" : YamlOutput.lines(
                Map.of(ScenarioForm.EPISODES.name(), ScenarioForm.EPISODES.type().write(scenario.episodes(), false)));
    }

    /** Returns the part of a file that has these faults. */
    public static String faults(List<FaultSpec> faults) {
        return YamlOutput.lines(FaultForm.SCHEDULE.write(faults, false));
    }

    /** As a file has it. */
    public static String target(Target target) {
        if (target instanceof Target.Leader) {
            return "leader";
        } else if (target instanceof Target.Follower) {
            return "follower";
        } else if (target instanceof Target.Any) {
            return "random";
        } else if (target instanceof Target.All) {
            return "all";
        } else if (target instanceof Target.Named named) {
            return String.join(",", named.nodes());
        }
        return target.group().orElseThrow(() ->
                new IllegalArgumentException("a choice within a choice cannot be written: " + target));
    }
}

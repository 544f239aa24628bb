package io.minos.checker.judge.custom;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.checker.workload.Specification;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.WorkloadRegistry;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the models and checkers of a run's {@link CustomWorkload}s. */
public final class CustomChecks {
    private CustomChecks() {}

    /**
     * Returns the selection with a check for each such workload of the history.
     *
     * @param given the workloads of the scenario. Others are created as the history describes them, which never starts
     *     a program, because a history may come from anywhere.
     */
    public static CheckSelection addTo(
            CheckSelection selection, History history, List<WorkloadDefinition> given, Duration timeMax) {
        // Another program's history need not state its workloads.
        Stream<Check> unstated = given.stream()
                .filter(workload ->
                        !history.run().path(PlannedWorkloads.WORKLOADS).has(workload.kind()))
                .filter(workload -> workload instanceof CustomWorkload
                        && kindsForPrograms(history).contains(workload.kind()))
                .map(workload ->
                        CustomCheck.ofRun(workload.kind(), ((CustomWorkload) workload)::specification, timeMax));
        return new CheckSelection(
                Stream.concat(
                                selection.checks().stream().map(check -> {
                                    if (!check.name().startsWith(PlannedWorkloads.CHECK_PREFIX)) return check;
                                    String kind = check.name().substring(PlannedWorkloads.CHECK_PREFIX.length());
                                    try {
                                        return CustomCheck.ofRun(
                                                kind, specification(kind, history.run(), given), timeMax);
                                    } catch (IllegalArgumentException e) {
                                        return PlannedWorkloads.missingCheck(
                                                check.name(), kind, "cannot be checked: " + e.getMessage());
                                    }
                                }),
                                unstated)
                        .toList(),
                selection.skipped());
    }

    /** Returns the kinds of users' workloads for which a history names neither a built-in model nor a class. */
    public static List<String> kindsForPrograms(History history) {
        return history.operations(CustomAction.class).stream()
                .map(one -> ((CustomAction) one.action()).workload())
                .distinct()
                .filter(kind -> history.run()
                        .path(PlannedWorkloads.WORKLOADS)
                        .path(kind)
                        .path(PlannedWorkloads.JUDGED_BY)
                        .isEmpty())
                .toList();
    }

    /** Throws a {@link HarnessFailure} if a workload of this run cannot be checked. */
    public static void require(JsonNode run, List<WorkloadDefinition> given) {
        run.path(PlannedWorkloads.WORKLOADS).forEachEntry((kind, stated) -> {
            try {
                if (stated.has(PlannedWorkloads.JUDGED_BY)) specification(kind, run, given);
            } catch (IllegalArgumentException e) {
                throw new HarnessFailure("the workload " + kind + " cannot be checked: " + e.getMessage(), e);
            }
        });
    }

    private static Supplier<Specification> specification(String kind, JsonNode run, List<WorkloadDefinition> given) {
        for (WorkloadDefinition workload : given) {
            if (workload instanceof CustomWorkload custom && custom.kind().equals(kind)) return custom::specification;
        }
        JsonNode judgedBy = run.path(PlannedWorkloads.WORKLOADS).path(kind).path(PlannedWorkloads.JUDGED_BY);
        if (judgedBy.has("model")) {
            return () -> new Specification.BuiltIn(judgedBy.get("model").asText());
        }
        if (!judgedBy.has("class")) {
            throw new IllegalArgumentException("a program judges it, and Minos starts no program for a history alone;"
                    + " use recheck with --scenario FILE, or check with --model PROGRAM");
        }
        Class<? extends CustomWorkload> type =
                WorkloadRegistry.ofClass(judgedBy.get("class").asText()).getClass();
        return CustomJson.to(judgedBy.path("parameters"), type)::specification;
    }
}

package io.minos.checker.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.CustomJson;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.workload.WorkloadDefinition.KeyModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Writes and reads what the first event of a history says about the run's workloads. */
public final class PlannedWorkloads {
    private static final String BUILT_IN = "io\\.minos\\.(checker\\.(rule|measure)|scenarios\\.scenario)\\..*";
    /** The field that maps the key prefix of each workload to the workload's kind. */
    public static final String PREFIXES = "workloadPrefixes";
    /** The field that has, by kind, the model of each workload's keys and the names of its checks. */
    public static final String WORKLOADS = "workloads";

    /** The field of a {@link CustomWorkload} with its built-in model, or else its class and its parameters. */
    public static final String JUDGED_BY = "judgedBy";
    /** The check of a {@link CustomWorkload} is named by this and the workload's kind. */
    public static final String CHECK_PREFIX = "workload-";

    private PlannedWorkloads() {}

    public static void write(WorkloadDefinition workload, ObjectNode run) {
        workload.describeIn(run);
        if (workload.prefix().isEmpty()) return;
        run.withObjectProperty(PREFIXES).put(workload.prefix(), workload.kind());
        ObjectNode stated = run.withObjectProperty(WORKLOADS).putObject(workload.kind());
        stated.put("keys", workload.keyModel().name().toLowerCase(Locale.ROOT));
        workload.checks()
                .forEach(check -> stated.withArrayProperty("checks")
                        .add(check.factory().apply(OptionalDouble.empty()).name()));
        if (workload instanceof CustomWorkload custom) {
            stated.withArrayProperty("checks").add(CHECK_PREFIX + custom.kind());
            ObjectNode judgedBy = stated.putObject(JUDGED_BY);
            if (custom.specification() instanceof Specification.BuiltIn builtIn) {
                judgedBy.put("model", builtIn.model());
            } else if (Stream.of(custom.getClass().getConstructors()).anyMatch(one -> one.getParameterCount() == 0)) {
                judgedBy.put("class", custom.getClass().getName()).set("parameters", CustomJson.of(custom));
            }
        }
    }

    /** Returns a check that is UNKNOWN, and says "the workload", its kind and {@code why}. */
    public static Check missingCheck(String name, String workload, String why) {
        return new MissingCheck(name, workload, why);
    }

    /** Returns the model of the keys under each prefix. Older and hand-written histories state none. */
    public static Map<String, KeyModel> keyModels(History history) {
        Map<String, KeyModel> models = new HashMap<>();
        for (Map.Entry<String, JsonNode> prefix : history.run().path(PREFIXES).properties()) {
            String stated = history.run()
                    .path(WORKLOADS)
                    .path(prefix.getValue().asText())
                    .path("keys")
                    .asText();
            Stream.of(KeyModel.values())
                    .filter(model -> model.name().equalsIgnoreCase(stated))
                    .forEach(model -> models.put(prefix.getKey(), model));
        }
        return models;
    }

    /** Returns a check that is UNKNOWN for each one that a workload of the history had, and that is not among these. */
    public static List<Check> missingChecks(History history, List<String> known) {
        List<Check> missing = new ArrayList<>();
        for (Map.Entry<String, JsonNode> workload :
                history.run().path(WORKLOADS).properties()) {
            for (JsonNode name : workload.getValue().path("checks")) {
                if (!known.contains(name.asText())) {
                    missing.add(new MissingCheck(
                            name.asText(),
                            workload.getKey(),
                            "is not on the class path, so its check cannot run; name its jar with --classpath"));
                }
            }
        }
        return missing;
    }

    /**
     * Returns a check that is UNKNOWN for each one that a planned workload has for its own operations, and that the
     * history does not concern. No other check judges these operations, so the run must not pass without it.
     */
    public static List<Check> idleChecks(History history, List<WorkloadDefinition> known) {
        return known.stream()
                .filter(workload ->
                        needsOwnCheck(workload) && history.run().path(WORKLOADS).has(workload.kind()))
                .flatMap(
                        workload -> workload.checks().isEmpty() && !(workload instanceof CustomWorkload)
                                ? Stream.of(missingCheck(
                                        workload.kind(), workload.kind(), "has no check, so nothing judges it"))
                                : workload.checks().stream()
                                        .map(own -> own.factory().apply(OptionalDouble.empty()))
                                        .filter(check -> !check.concerns(history))
                                        .<Check>map(
                                                check -> new MissingCheck(
                                                        check.name(),
                                                        workload.kind(),
                                                        "was planned, but the history does not concern its check; see that check's concerns")))
                .toList();
    }

    /** The registry of checks has entries for the built-in workloads. */
    private static boolean needsOwnCheck(WorkloadDefinition workload) {
        return !workload.operations().isEmpty()
                || (workload.keyModel() == KeyModel.OTHER
                        && !workload.getClass().getName().matches(BUILT_IN));
    }

    private record MissingCheck(String name, String workload, String why) implements Check {
        @Override
        public CheckResult check(History history, Budget budget) {
            Ruling ruling = new Ruling(name, "The workload " + workload + " is judged by its own check.", history);
            ruling.doubt("the workload " + workload + " " + why);
            return ruling.result("");
        }
    }
}

package io.minos.scenarios.bench.storemutation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.nemesis.fault.FaultKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.yaml.snakeyaml.Yaml;

/**
 * One run or sweep of the plain store, as {@code runs.yaml} describes them.
 *
 * @param classes whose mutants it tries
 * @param sweepStates 0 for a run
 */
record StoreStage(String name, ObjectNode scenario, List<String> classes, int sweepStates) {
    static final ObjectMapper YAML = new YAMLMapper();
    private static final int CONTROL_STATES = 100;

    static List<StoreStage> forMutants() throws IOException {
        List<StoreStage> stages = new ArrayList<>();
        for (JsonNode stage : read("runs.yaml").get("stages")) {
            ObjectNode scenario = read("store.yaml").setAll((ObjectNode) stage.get("scenario"));
            if (stage.has("nodes")) scenario.withObject("/cluster").set("nodes", stage.get("nodes"));
            keepWorkloads(scenario, kind -> !words(stage.path("without")).contains(kind));
            stages.add(new StoreStage(
                    stage.get("name").asText(),
                    scenario,
                    words(stage.path("classes")),
                    stage.path("sweepStates").asInt()));
        }
        return stages;
    }

    /** Returns a run for each fault with all workloads at once, or with each one alone, and then a sweep. */
    static List<StoreStage> forControl(boolean alone) throws IOException {
        JsonNode control = read("runs.yaml").get("control");
        List<StoreStage> stages = new ArrayList<>();
        for (FaultKind fault : FaultKind.values()) {
            if (control.get("inapplicable").has(fault.text())) continue;
            ObjectNode all = under(fault.text(), control);
            if (!alone) stages.add(new StoreStage(fault.text(), all, List.of(), 0));
            for (String workload : alone ? all.get("workloads").findValuesAsText("kind") : List.<String>of()) {
                ObjectNode one = all.deepCopy();
                boolean needsWrites = words(control.get("besideRegister")).contains(workload);
                keepWorkloads(one, kind -> kind.equals(workload) || (needsWrites && kind.equals("register")));
                stages.add(new StoreStage(fault.text() + "+" + workload, one, List.of(), 0));
            }
        }
        stages.add(new StoreStage("sweep", read("store.yaml"), List.of(), CONTROL_STATES));
        return stages;
    }

    /** Returns each fault that the control cannot have, with the reason. */
    static List<String> inapplicable() throws IOException {
        return read("runs.yaml").at("/control/inapplicable").properties().stream()
                .map(fault -> fault.getKey() + ": " + fault.getValue().asText())
                .toList();
    }

    static List<String> newerFeatures() throws IOException {
        return words(read("runs.yaml").get("newer"));
    }

    /** Returns a copy of the scenario without some of the {@link #newerFeatures}. */
    ObjectNode without(List<String> features) {
        ObjectNode older = scenario.deepCopy().remove(features);
        if (!older.has("shapes")) older.withObject("/cluster").remove("accepts");
        keepWorkloads(older, kind -> !features.contains(kind));
        return older;
    }

    boolean tries(StoreMutant mutant) {
        return classes.contains(mutant.type());
    }

    private static ObjectNode under(String kind, JsonNode control) throws IOException {
        ObjectNode scenario = read("store.yaml").put("duration", "5s");
        if (words(control.get("namespaces")).contains(kind)) {
            scenario.withObject("/cluster").put("hosts", "namespaces");
        }
        ObjectNode fault = YAML.createObjectNode().put("kind", kind).put("for", "1s");
        if (control.get("fields").get(kind) instanceof ObjectNode fields) fault.setAll(fields);
        ArrayNode faults = scenario.putArray("faults");
        if (words(control.get("replicaOnly")).contains(kind)) {
            scenario.withObject("/cluster").put("nodes", 3);
        } else {
            faults.add(fault.deepCopy().put("target", "n1").put("at", "1s"));
        }
        faults.add(fault.put("target", "n2").put("at", "3s"));
        return scenario;
    }

    private static void keepWorkloads(ObjectNode scenario, Predicate<String> wanted) {
        scenario.withArray("/workloads")
                .removeIf(workload -> !wanted.test(workload.get("kind").asText()));
    }

    private static List<String> words(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    /** Jackson alone would not resolve aliases. */
    static ObjectNode read(String resource) throws IOException {
        return YAML.valueToTree(new Yaml().load(new String(StoreBuilds.resource(resource), UTF_8)));
    }
}

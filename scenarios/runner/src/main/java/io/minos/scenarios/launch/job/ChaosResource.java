package io.minos.scenarios.launch.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A file with a resource of the user's chaos tool, in which {@code {pod}} stands for the pod that a fault hits. */
final class ChaosResource {
    private static final YAMLMapper YAML = new YAMLMapper();

    private final Path file;
    private final String namespace;
    private final String text;
    private final String apiVersion;
    private final String kind;

    /** @param namespace that of the Job, if it is known */
    ChaosResource(Path file, String namespace) {
        this.file = file;
        this.namespace = namespace;
        text = ScenarioFile.text(file);
        JsonNode resource = parsed("pod");
        apiVersion = resource.path("apiVersion").asText();
        kind = resource.path("kind").asText();
        if (!apiVersion.matches("([a-z0-9.-]+/)?v[a-z0-9]+") || kind.isEmpty()) {
            throw new ScenarioException(file + " must have an apiVersion and a kind");
        } else if (!resource.at("/metadata/namespace").asText(namespace).equals(namespace)) {
            throw new ScenarioException(
                    file + " must be in the namespace of the Job, which removes it; leave out" + " metadata.namespace");
        }
    }

    private ObjectNode parsed(String pod) {
        try (var documents =
                YAML.readerFor(JsonNode.class).<JsonNode>readValues(YAML.createParser(text.replace("{pod}", pod)))) {
            List<JsonNode> all = documents.readAll();
            if (all.size() == 1
                    && all.get(0) instanceof ObjectNode resource
                    && (!resource.has("metadata") || resource.get("metadata").isObject())) {
                return resource;
            }
            throw new ScenarioException(file + " must have exactly one resource");
        } catch (IOException e) {
            throw new ScenarioException(
                    file + " is not YAML: " + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
        }
    }

    String apiGroup() {
        return apiVersion.replaceFirst("/?[^/]*$", "");
    }

    String kind() {
        return kind;
    }

    /** Asks the cluster what roles call this kind. No rule gives the plural of kinds such as NetworkChaos. */
    String plural(ExperimentJob.Discovery discovery) {
        JsonNode served;
        try {
            served = YAML.readTree(discovery.get((apiGroup().isEmpty() ? "/api/" : "/apis/") + apiVersion));
        } catch (IOException e) {
            throw new ScenarioException("kubectl must ask your cluster for the kind " + kind + " of " + file
                    + ", and failed: " + String.valueOf(e.getMessage()).lines().reduce("", (first, last) -> last));
        }
        for (JsonNode type : served.path("resources")) {
            if (type.path("kind").asText().equals(kind)
                    && !type.path("name").asText().contains("/")) {
                if (!type.path("namespaced").asBoolean()) {
                    throw new ScenarioException(file + ": a " + kind + " belongs to no namespace, so it would stay if"
                            + " the Job were killed");
                }
                return type.path("name").asText();
            }
        }
        throw new ScenarioException(file + ": the cluster has no kind " + kind + " in " + apiVersion);
    }

    static String askKubectl(String path) throws IOException {
        return Exec.of("kubectl", "get", "--raw", path)
                .within(Duration.ofSeconds(30))
                .output();
    }

    /**
     * Returns the resource for one pod, as JSON. kube-fault fills in the UID of the timer.
     *
     * @throws ScenarioException if the resource may hit another pod
     */
    String forPod(String pod, String name, String timer) {
        ObjectNode resource = parsed(pod);
        PodSelection.requireOnly(pod, file, apiGroup(), resource).ifPresent(selected -> {
            if (!namespace.isEmpty() && !selected.equals(namespace)) {
                throw new ScenarioException(file + " selects pods in the namespace " + selected + ", but cluster.attach"
                        + " names " + namespace + "; make them agree");
            }
            // A Job that is applied in another namespace then lacks the right to create the resource.
            resource.withObjectProperty("metadata").put("namespace", selected);
        });
        resource.withObjectProperty("metadata")
                .put("name", name)
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "batch/v1")
                .put("kind", "Job")
                .put("name", timer)
                .put("uid", "TIMER_UID");
        return resource + "\n";
    }
}

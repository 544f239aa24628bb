package io.minos.scenarios.launch.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Shows that a chaos resource selects one pod and no other, by reading its selectors as its tool does. The blast
 * radius that Minos prints rests on this, so whatever cannot be shown is refused.
 */
final class PodSelection {
    static final String CHAOS_MESH = "chaos-mesh.org";
    private static final String LITMUS = "litmuschaos.io";
    private static final String NETWORKING = "networking.k8s.io";
    /** The StatefulSet controller gives each pod this label, with the pod's name. */
    private static final String POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name";
    /** The other kinds hit machines or cloud resources, or start further resources at times of their own. */
    private static final List<String> CHAOS_MESH_KINDS = List.of(
            "BlockChaos",
            "DNSChaos",
            "HTTPChaos",
            "IOChaos",
            "JVMChaos",
            "KernelChaos",
            "NetworkChaos",
            "PodChaos",
            "StressChaos",
            "TimeChaos");
    /** These obey TARGET_PODS. pod-network-partition, pod-autoscaler and the experiments on nodes ignore it. */
    private static final Pattern LITMUS_EXPERIMENT = Pattern.compile("container-kill|disk-fill|pod-(delete"
            + "|(cpu|memory)-hog(-exec)?|f?io-stress|dns-(error|spoof)"
            + "|http-(latency|modify-(body|header)|reset-peer|status-code)"
            + "|network-(corruption|duplication|latency|loss|rate-limit))");

    private static final Pattern SELECTING_FIELD = Pattern.compile("(?i)pod|select|label|annotation|match|target"
            + "|node|host|workload|deployment|statefulset|service|namespaces|\\.(all|apps?)\\b");
    private static final Pattern POD_NAME_FIELD =
            Pattern.compile("(?i)(?!.*(label|annotation|metadata)).*\\.(target)?pod(s|names?)?");

    private final Path file;
    private final String pod;
    private final Set<String> namespaces = new TreeSet<>();

    private PodSelection(Path file, String pod) {
        this.file = file;
        this.pod = pod;
    }

    /** Returns whether Minos knows how the resources of this API group select pods. */
    static boolean isKnown(String apiGroup) {
        return List.of(CHAOS_MESH, LITMUS, NETWORKING).contains(apiGroup);
    }

    /**
     * Returns the namespace that the resource's selectors name, if they name one.
     *
     * @throws ScenarioException if the resource may hit another pod
     */
    static Optional<String> requireOnly(String pod, Path file, String apiGroup, JsonNode resource) {
        var selection = new PodSelection(file, pod);
        String kind = resource.path("kind").asText();
        JsonNode spec = resource.path("spec");
        switch (apiGroup) {
            case CHAOS_MESH -> selection.readChaosMesh(kind, spec);
            case LITMUS -> selection.readLitmus(kind, spec);
            case NETWORKING -> selection.readNetworkPolicy(kind, spec);
            default -> selection.readUnknown(spec);
        }
        selection.require(
                selection.namespaces.size() <= 1,
                "it names the namespaces " + String.join(", ", selection.namespaces) + "; name only that of the pods");
        return selection.namespaces.stream().findFirst();
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) throw new ScenarioException(file + " is not confined to the target pod " + pod + ": " + otherwise);
    }

    private boolean isThePod(JsonNode name) {
        return pod.equals(name.textValue());
    }

    /** Chaos Mesh ignores all other selectors if "pods" has an entry, and otherwise intersects them. */
    private void readChaosMesh(String kind, JsonNode spec) {
        require(
                CHAOS_MESH_KINDS.contains(kind),
                "a " + kind + " does not act on one pod; use one of " + String.join(", ", CHAOS_MESH_KINDS));
        require(
                spec.path("remoteCluster").asText("").isEmpty(),
                "it acts on another cluster; leave out" + " spec.remoteCluster");
        JsonNode selector = spec.path("selector");
        if (selector.path("pods").isEmpty()) {
            require(
                    isThePod(selector.path("labelSelectors").path(POD_NAME_LABEL))
                            || isThePod(selector.path("fieldSelectors").path("metadata.name")),
                    "spec.selector does not select it by name; write selector: {labelSelectors: {" + POD_NAME_LABEL
                            + ": \"{pod}\"}}");
        }
        for (JsonNode names : selector.path("pods")) {
            require(
                    names.size() == 1 && isThePod(names.path(0)),
                    "spec.selector.pods lists " + names + "; list only \"{pod}\"");
        }
        // The target of a NetworkChaos is the far end of the pod's own links, so it may be many pods.
        for (JsonNode each : List.of(selector, spec.at("/target/selector"))) {
            each.path("pods").fieldNames().forEachRemaining(namespaces::add);
            each.path("namespaces").forEach(namespace -> namespaces.add(namespace.asText()));
        }
    }

    /** An engine runs all its experiments, and one without TARGET_PODS draws its pods from spec.appinfo. */
    private void readLitmus(String kind, JsonNode spec) {
        require(kind.equals("ChaosEngine"), "a " + kind + " does not act on one pod; use a ChaosEngine");
        require(!spec.has("selectors"), "spec.selectors may add pods or namespaces; use spec.appinfo");
        require(!spec.path("experiments").isEmpty(), "spec.experiments is empty; name an experiment");
        for (JsonNode experiment : spec.path("experiments")) {
            String name = experiment.path("name").asText();
            require(
                    LITMUS_EXPERIMENT.matcher(name).matches(),
                    "the experiment \"" + name + "\" is not known to obey"
                            + " TARGET_PODS; use one that does, such as pod-network-loss");
            List<JsonNode> targets = new ArrayList<>();
            for (JsonNode variable : experiment.at("/spec/components/env")) {
                if (variable.path("name").asText().equals("TARGET_PODS")) targets.add(variable.path("value"));
            }
            require(
                    !targets.isEmpty() && targets.stream().allMatch(this::isThePod),
                    "the experiment " + name + " may hit other pods; set its variable TARGET_PODS to \"{pod}\"");
        }
        String namespace = spec.at("/appinfo/appns").asText("");
        if (!namespace.isEmpty()) namespaces.add(namespace);
    }

    private void readNetworkPolicy(String kind, JsonNode spec) {
        require(kind.equals("NetworkPolicy"), "a " + kind + " does not act on one pod; use a NetworkPolicy");
        require(
                isThePod(spec.at("/podSelector/matchLabels").path(POD_NAME_LABEL)),
                "spec.podSelector does not select" + " it by name; write podSelector: {matchLabels: {" + POD_NAME_LABEL
                        + ": \"{pod}\"}}");
    }

    /** An unknown tool may take the union of its selectors, so the pod's name must be the only one. */
    private void readUnknown(JsonNode spec) {
        require(countPodNames("spec", spec) > 0, "no field of its spec, such as pod, pods or podName, is \"{pod}\"");
    }

    private int countPodNames(String path, JsonNode value) {
        if (value.isContainerNode() && !value.isEmpty()) {
            int count = 0;
            for (var field : value.properties()) count += countPodNames(path + "." + field.getKey(), field.getValue());
            if (value.isArray()) {
                for (JsonNode element : value) count += countPodNames(path, element);
            }
            return count;
        } else if (path.endsWith(".namespace")) {
            namespaces.add(value.asText());
            return 0;
        } else if (isThePod(value) && POD_NAME_FIELD.matcher(path).matches()) {
            return 1;
        }
        require(
                !SELECTING_FIELD.matcher(path).find(),
                "Minos does not know this kind, and " + path + " may select"
                        + " other pods; select only by a field such as pod: \"{pod}\"");
        return 0;
    }
}

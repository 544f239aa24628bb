package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * One container of a Compose file.
 *
 * @param name the service's, followed by the number if it has several replicas
 * @param declared the service's name in the file
 */
public record ComposeService(String name, String declared, int number, JsonNode definition) {
    public static final String COMPLETED = "service_completed_successfully";
    public static final String HEALTHY = "service_healthy";
    private static final Pattern DURATION_PART = Pattern.compile("(\\d+(?:\\.\\d+)?)([nuµm]?s|m|h)");
    private static final Map<String, Double> UNIT_NANOS =
            Map.of("ns", 1.0, "us", 1e3, "µs", 1e3, "ms", 1e6, "s", 1e9, "m", 60e9, "h", 3600e9);
    /** The fields that reach beyond a container, each with the values that do so. */
    private static final Map<String, String> UNISOLATED = new TreeMap<>(Map.ofEntries(
            Map.entry("network_mode", "(?!bridge$|default$|none$).+"),
            Map.entry("pid", ".+"),
            Map.entry("uts", ".+"),
            Map.entry("ipc", "host|.+:.+"),
            Map.entry("cgroup", "host"),
            Map.entry("privileged", "true"),
            Map.entry("cap_add", "(?i)(CAP_)?(ALL|SYS_(ADMIN|TIME|MODULE|RAWIO|BOOT))"),
            Map.entry("devices", ".*"),
            Map.entry("volumes_from", ".*"),
            Map.entry("external_links", ".*"),
            Map.entry("provider", ".*"),
            Map.entry("use_api_socket", "true"),
            Map.entry("models", ".*"),
            Map.entry("pre_start", ".*"),
            Map.entry("post_start", ".*"),
            Map.entry("pre_stop", ".*"),
            Map.entry("device_cgroup_rules", ".*")));

    /** Returns a text of the model as a container gets it. */
    static String text(JsonNode value) {
        return value.asText("").replace("$$", "$");
    }

    static List<String> texts(JsonNode list) {
        return elements(list).map(ComposeService::text).toList();
    }

    static Stream<JsonNode> elements(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }

    ComposeService withImage(String image) {
        ObjectNode edited =
                definition.<ObjectNode>deepCopy().put("image", image).without("build");
        return new ComposeService(name, declared, number, edited);
    }

    String hostname() {
        return definition.path("hostname").asText(name);
    }

    /** Returns the first setting by which it could change the machine or other containers. */
    Optional<String> unisolated() {
        Stream<String> fields = UNISOLATED.keySet().stream()
                .filter(definition::hasNonNull)
                .flatMap(field -> {
                    JsonNode value = definition.path(field);
                    return (value.isArray() ? texts(value) : List.of(text(value)))
                            .stream()
                                    .filter(one -> one.matches(UNISOLATED.get(field)))
                                    .map(one -> one.isEmpty() ? field : field + ": " + one);
                });
        return Stream.concat(
                        fields,
                        bindMounts()
                                .map(mount -> text(mount.path("source")))
                                .filter(ComposeService::leadsToMachine)
                                .map(source -> "a bind mount of " + source))
                .findFirst();
    }

    /** A socket takes requests also through a read-only mount. */
    private static boolean leadsToMachine(String source) {
        var file = new File(source);
        return !source.matches("/dev/(null|u?random)")
                && !file.isFile()
                && ((file.exists() && !file.isDirectory())
                        || source.matches("/(var/?)?|(/var)?/run(/.*)?|/(proc|dev)(/.*)?|.*\\.sock"));
    }

    Stream<JsonNode> bindMounts() {
        return elements(definition.path("volumes"))
                .filter(mount -> mount.path("type").asText().equals("bind"));
    }

    /** Returns its static addresses, by network. */
    Map<String, String> staticAddresses() {
        return definition.path("networks").properties().stream()
                .filter(one -> one.getValue().has("ipv4_address"))
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        one -> one.getValue().path("ipv4_address").asText()));
    }

    /** Returns the TCP ports inside the container that the file publishes or exposes. */
    List<Integer> ports() {
        Stream<String> published = elements(definition.path("ports"))
                .map(port -> port.path("target").asText() + "/"
                        + port.path("protocol").asText("tcp"));
        return Stream.concat(published, texts(definition.path("expose")).stream())
                .map(port -> port.replace("/tcp", ""))
                .filter(port -> port.matches("\\d{1,5}"))
                .map(Integer::valueOf)
                .distinct()
                .toList();
    }

    /** Returns the condition of {@code depends_on} that the other must meet; empty if there is none. */
    public String awaits(ComposeService other) {
        return definition
                .path("depends_on")
                .path(other.declared)
                .path("condition")
                .asText("");
    }

    /** Returns whether it cannot start without the other, which it awaits. */
    public boolean requires(ComposeService other) {
        return definition
                .path("depends_on")
                .path(other.declared)
                .path("required")
                .asBoolean(true);
    }

    /** Reads a duration as Go prints it, such as {@code 1m30s}. A missing one is zero. */
    static Duration duration(JsonNode text) {
        return Duration.ofNanos(DURATION_PART
                .matcher(text.asText(""))
                .results()
                .mapToLong(part -> Math.round(Double.parseDouble(part.group(1)) * UNIT_NANOS.get(part.group(2))))
                .sum());
    }
}

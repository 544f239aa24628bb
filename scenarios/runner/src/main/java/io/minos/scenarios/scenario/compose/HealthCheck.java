package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The health check of a service. As in Docker, each setting comes from the file, else the image, else the default. */
record HealthCheck(
        List<String> command,
        Duration interval,
        Duration timeout,
        Duration startPeriod,
        Duration startInterval,
        int retries) {

    /** @param image as the engine's {@code inspect} prints it */
    static Optional<HealthCheck> of(JsonNode service, JsonNode image) {
        JsonNode own = service.path("healthcheck");
        JsonNode inherited = image.findPath("Healthcheck");
        List<String> test =
                own.path("test").isEmpty() ? words(inherited.path("Test")) : ComposeService.texts(own.path("test"));
        if (test.size() < 2 || test.get(0).equals("NONE") || own.path("disable").asBoolean()) {
            return Optional.empty();
        }
        List<String> shell = !test.get(0).equals("CMD-SHELL")
                ? List.of()
                : image.at("/Config/Shell").isEmpty() ? List.of("/bin/sh", "-c") : words(image.at("/Config/Shell"));
        return Optional.of(new HealthCheck(
                Stream.concat(shell.stream(), test.stream().skip(1)).toList(),
                setting(own.path("interval"), inherited.path("Interval"), 30),
                setting(own.path("timeout"), inherited.path("Timeout"), 30),
                setting(own.path("start_period"), inherited.path("StartPeriod"), 0),
                setting(own.path("start_interval"), inherited.path("StartInterval"), 5),
                Stream.of(own.path("retries"), inherited.path("Retries"))
                        .map(JsonNode::asInt)
                        .filter(retries -> retries > 0)
                        .findFirst()
                        .orElse(3)));
    }

    private static List<String> words(JsonNode list) {
        return ComposeService.elements(list).map(JsonNode::asText).toList();
    }

    private static Duration setting(JsonNode own, JsonNode inheritedNanos, int defaultSeconds) {
        return Stream.of(ComposeService.duration(own), Duration.ofNanos(inheritedNanos.asLong()))
                .filter(stated -> !stated.isZero())
                .findFirst()
                .orElse(Duration.ofSeconds(defaultSeconds));
    }
}

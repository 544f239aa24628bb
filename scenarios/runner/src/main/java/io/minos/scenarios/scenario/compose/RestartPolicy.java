package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;

/** The restart policy of one container, with the back-off of Docker's restart manager. Thread-safe. */
public final class RestartPolicy {
    private static final long DELAY_MILLIS_MIN = 100;
    private static final long DELAY_MILLIS_MAX = 60_000;
    private static final Duration FORGETS_AFTER = Duration.ofSeconds(10);

    private final String name;
    /** 0 for no limit. */
    private final int restartsMax;

    private int restarts;
    private long delayMillis;

    public RestartPolicy(ComposeService service) {
        JsonNode deployed = service.definition().at("/deploy/restart_policy");
        String[] words = (deployed.isObject()
                        ? deployed.path("condition").asText("any") + ":"
                                + deployed.path("max_attempts").asInt()
                        : service.definition().path("restart").asText("no"))
                .split(":", 2);
        name = words[0];
        restartsMax = words.length == 2 && words[1].matches("\\d{1,9}") ? Integer.parseInt(words[1]) : 0;
    }

    public String name() {
        return name;
    }

    /** Counts an unexpected exit, and returns how long after it the container starts again, if it does. */
    public synchronized Optional<Duration> afterExit(int status, Duration life) {
        boolean applies = switch (name) {
            case "always", "unless-stopped", "any" -> true;
            case "on-failure" -> status != 0 && (restartsMax == 0 || restarts < restartsMax);
            default -> false;
        };
        if (!applies) {
            return Optional.empty();
        }
        restarts++;
        delayMillis = life.compareTo(FORGETS_AFTER) >= 0
                ? DELAY_MILLIS_MIN
                : Math.max(DELAY_MILLIS_MIN, Math.min(DELAY_MILLIS_MAX, 2 * delayMillis));
        return Optional.of(Duration.ofMillis(delayMillis));
    }
}

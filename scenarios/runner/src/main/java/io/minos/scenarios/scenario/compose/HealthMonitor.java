package io.minos.scenarios.scenario.compose;

import io.minos.nemesis.process.Exec;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * Runs a health check for one life of a container, by the rules of Docker's {@code daemon/health.go}. The engine's own
 * monitor does not serve, because Podman has none without systemd. Thread-safe.
 */
public final class HealthMonitor {
    /** Docker does not count the time that it takes to begin a probe, and here that includes the engine's client. */
    private static final Duration CLIENT_START = Duration.ofSeconds(2);

    public enum Status {
        STARTING,
        HEALTHY,
        UNHEALTHY
    }

    private final HealthCheck check;
    private Status status = Status.STARTING;
    private int failures;
    private String lastFailure = "";
    private Duration nextProbeAge;

    HealthMonitor(HealthCheck check) {
        this.check = check;
        nextProbeAge = pauseAt(Duration.ZERO);
    }

    /**
     * Probes until the container's life ends.
     *
     * @param exec the words that run a command in the container
     */
    void watch(Process life, List<String> exec) {
        long startNanos = System.nanoTime();
        List<String> words = ContainerEngine.joined(exec, check.command().toArray(String[]::new));
        try {
            while (!life.waitFor(nextProbeAge().toNanos() - (System.nanoTime() - startNanos), TimeUnit.NANOSECONDS)) {
                Duration began = Duration.ofNanos(System.nanoTime() - startNanos);
                Exec.Result probe = Exec.ask(words, check.timeout().plus(CLIENT_START));
                if (life.isAlive()) {
                    observe(probe, began, Duration.ofNanos(System.nanoTime() - startNanos));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Takes the result of a probe, which began and ended at these ages of the container. */
    synchronized void observe(Exec.Result probe, Duration began, Duration ended) {
        if (probe.status().equals(OptionalInt.of(0))) {
            failures = 0;
            status = Status.HEALTHY;
        } else {
            lastFailure = (probe.status().isEmpty()
                            ? "timed out"
                            : "ended with status " + probe.status().getAsInt())
                    + probe.text()
                            .strip()
                            .lines()
                            .reduce((earlier, last) -> last)
                            .map(": "::concat)
                            .orElse("");
            if (!isInStartPeriod(began)) {
                failures++;
                status = failures >= check.retries() ? Status.UNHEALTHY : status;
            }
        }
        nextProbeAge = ended.plus(pauseAt(ended));
    }

    private boolean isInStartPeriod(Duration age) {
        return status == Status.STARTING && age.compareTo(check.startPeriod()) < 0;
    }

    private Duration pauseAt(Duration age) {
        return isInStartPeriod(age) ? check.startInterval() : check.interval();
    }

    public synchronized Status status() {
        return status;
    }

    /** Returns how old the container will be at the next probe, or was at the one that runs. */
    public synchronized Duration nextProbeAge() {
        return nextProbeAge;
    }

    /** Returns a clause on why the service is not healthy. */
    public synchronized String reason() {
        return lastFailure.isEmpty()
                ? "its health check first runs after " + nextProbeAge.toSeconds() + " s"
                : "its health check last " + lastFailure;
    }
}

package io.minos.scenarios.campaign;

import io.minos.scenarios.scenario.Scenario;
import java.time.Duration;
import java.util.Map;

/**
 * One scenario on one target with one seed.
 *
 * @param name the run's directory within its campaign; it begins with the place in the suite
 * @param source where the scenario comes from, as {@code ./minos run} takes it
 * @param set the values of its parameters and settings
 * @param retries how often it is repeated if it is UNKNOWN
 */
public record SuiteRun(String name, String source, Scenario scenario, long seed, Map<String, String> set, int retries) {
    public String target() {
        return scenario.cluster().target().toString();
    }

    Duration length() {
        return scenario.expectedRunTime();
    }

    /** What it has in common with the other seeds. */
    String subject() {
        return scenario.name() + " on " + target() + (set.isEmpty() ? "" : " with " + set);
    }
}

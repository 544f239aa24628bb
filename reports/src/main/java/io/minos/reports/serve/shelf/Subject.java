package io.minos.reports.serve.shelf;

import java.util.function.UnaryOperator;

/**
 * What was run on what, as far as the run says it; empty where it does not.
 *
 * @param version of the target
 * @param loadMillis how long the load was to last; 0: nobody knows
 */
public record Subject(String scenario, String target, String version, String seed, long loadMillis) {
    /** @param fact the run's facts by their names; empty for one that it has not */
    static Subject of(UnaryOperator<String> fact) {
        String seed = fact.apply("seed");
        String named = fact.apply("scenario");
        String scenario = named.isEmpty() ? fact.apply("file") : named;
        // simulated runs that were drawn are called after their seeds; without them they are of one kind
        String kind =
                scenario.endsWith("-" + seed) ? scenario.substring(0, scenario.length() - seed.length() - 1) : scenario;
        String millis = fact.apply("durationMillis");
        return new Subject(
                kind.isEmpty() ? "unnamed" : kind,
                fact.apply("target"),
                fact.apply("targetVersion"),
                seed,
                millis.matches("\\d{1,15}") ? Long.parseLong(millis) : 0);
    }

    /** {@code etcd 3.5.36}. */
    public String store() {
        return (target + " " + version).strip();
    }

    /** {@code smoke on etcd}: what runs have in common whose figures belong together. */
    public String kind() {
        return target.isEmpty() ? scenario : scenario + " on " + target;
    }
}

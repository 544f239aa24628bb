package io.minos.reports.gate;

import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Measure;
import io.minos.reports.finding.Baseline;
import io.minos.reports.runs.CandidatePattern;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a release must show before it ships. Nothing of it is needed: without any, no violation and no UNKNOWN is let through.
 *
 * @param name how reports call it: its file
 * @param scenarios how many counted runs of each a candidate must have; so for {@code targets} and {@code checks}.
 *     A name may pin a content: {@code mine@3fa1c2d4}
 * @param targets each is a {@link CandidatePattern}, and every demand holds for each
 * @param least of what all counted runs of a candidate have together
 * @param unknown how many runs may be UNKNOWN or unusable
 * @param limits of the longest time that any run measured
 * @param performance null: not compared
 * @param bugs null: any confidence will do
 * @param runLimits how recent and how long a run must be to count
 * @param coverage which parts of etcd's API the store must have answered
 * @param hunt how many drawn runs there must be
 * @param proved the checks that must have passed by a proof in every counted run that performed them
 * @param allowsLostWrites whether a run counts although it lost writes, as its guarantees allow
 * @param assertions the messages of the assertions that a counted run must have met; {@code all} stands for every one
 *     that the candidate's runs know
 */
public record Policy(
        String name,
        Map<String, Integer> scenarios,
        Map<String, Integer> targets,
        Map<String, Integer> checks,
        Map<Amount, Long> least,
        int unknown,
        Map<Measure, Duration> limits,
        @Nullable Performance performance,
        @Nullable Bugs bugs,
        List<Waiver> waivers,
        RunLimits runLimits,
        List<CoverageDemand> coverage,
        HuntDemand hunt,
        List<String> proved,
        boolean allowsLostWrites,
        List<String> assertions) {
    public Policy {
        scenarios = ordered(scenarios);
        targets = ordered(targets);
        checks = ordered(checks);
        least = ordered(least);
        limits = ordered(limits);
        waivers = List.copyOf(waivers);
        coverage = List.copyOf(coverage);
        proved = List.copyOf(proved);
        assertions = List.copyOf(assertions);
    }

    /** Returns the policy with a waiver for each entry of the baseline. */
    public Policy accepting(Baseline baseline) {
        List<Waiver> all = Stream.concat(
                        waivers.stream(), baseline.entries().stream().map(entry -> Waiver.of(entry, baseline.file())))
                .toList();
        return new Policy(
                name,
                scenarios,
                targets,
                checks,
                least,
                unknown,
                limits,
                performance,
                bugs,
                all,
                runLimits,
                coverage,
                hunt,
                proved,
                allowsLostWrites,
                assertions);
    }

    private static <K, V> Map<K, V> ordered(Map<K, V> map) {
        return Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }

    /**
     * Which runs count.
     *
     * @param maxAge from a run's start to the decision
     * @param minDurations of the load, by the scenario's name, or for all under {@link #EVERY_SCENARIO}
     */
    public record RunLimits(Optional<Duration> maxAge, Map<String, Duration> minDurations) {
        public static final String EVERY_SCENARIO = "";
        public static final RunLimits NONE = new RunLimits(Optional.empty(), Map.of());

        public RunLimits {
            minDurations = ordered(minDurations);
        }

        Optional<Duration> minDuration(String scenario) {
            return minDurations.entrySet().stream()
                    .filter(each -> each.getKey().equals(EVERY_SCENARIO)
                            || each.getKey().equalsIgnoreCase(scenario))
                    .map(Map.Entry::getValue)
                    .max(Comparator.naturalOrder());
        }
    }

    /**
     * How much worse than in the baseline's runs the store may be.
     *
     * @param budget in percent of the baseline's figure
     */
    public record Performance(String baseline, Map<Speed, Double> budget) {
        public Performance {
            budget = ordered(budget);
        }
    }

    /**
     * How rare the bugs are that must have been seen, if there were any.
     *
     * @param oneRunIn a bug shows in one run of so many
     * @param confidence above 0 and below 1
     */
    public record Bugs(long oneRunIn, double confidence) {}

    /**
     * A violation or a doubt that is known and does not hold up the release.
     *
     * @param until its last day
     * @param matching the text that a violation's summary must contain; empty: the waiver covers the whole fingerprint
     * @param finding the id of the finding that it covers, as an entry of a baseline does; empty if it covers a
     *     fingerprint. With an id, all parts of the fingerprint are {@code none}.
     * @param store the only store for which the finding is waived; empty for all
     * @param with the consequences that are waived with the finding
     * @param doubt the name of the {@link Doubt} that it covers; empty if it covers a violation
     */
    public record Waiver(
            Fingerprint fingerprint,
            String reason,
            String owner,
            LocalDate until,
            String matching,
            String finding,
            String store,
            List<String> with,
            String doubt) {
        private static final Fingerprint NO_FINGERPRINT =
                new Fingerprint(Fingerprint.NONE, Fingerprint.NONE, Fingerprint.NONE);

        public Waiver {
            with = List.copyOf(with);
        }

        public Waiver(Fingerprint fingerprint, String reason, String owner, LocalDate until, String matching) {
            this(fingerprint, reason, owner, until, matching, "", "", List.of(), "");
        }

        /** Returns the waiver that covers what an entry of a baseline accepts. */
        public static Waiver of(Baseline.Accepted entry, String owner) {
            return new Waiver(
                    NO_FINGERPRINT,
                    entry.reason(),
                    owner,
                    entry.until().isEmpty() ? LocalDate.MAX : LocalDate.parse(entry.until()),
                    "",
                    entry.finding(),
                    entry.store(),
                    entry.with(),
                    "");
        }

        public static Waiver of(Doubt doubt, String reason, String owner, LocalDate until) {
            return new Waiver(NO_FINGERPRINT, reason, owner, until, "", "", "", List.of(), doubt.text());
        }

        Baseline.Accepted entry() {
            return new Baseline.Accepted(finding, store, with, reason, lastDay());
        }

        /** Returns an empty text if it never expires. */
        String lastDay() {
            return until.equals(LocalDate.MAX) ? "" : until.toString();
        }

        /** Returns what it covers, for a reader. */
        public String subject() {
            return !doubt.isEmpty()
                    ? "doubt " + doubt
                    : !finding.isEmpty()
                            ? finding
                            : fingerprint + (matching.isEmpty() ? "" : " matching \"" + matching + "\"");
        }
    }
}

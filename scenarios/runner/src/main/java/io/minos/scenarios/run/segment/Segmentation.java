package io.minos.scenarios.run.segment;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.F;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.reports.LongRunReports;
import io.minos.scenarios.run.load.LoadPlan;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.Rate;
import io.minos.scenarios.store.StoreProgram;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How a long run is divided. Each segment plays the whole scenario.
 *
 * @param length of the load of one segment
 */
public record Segmentation(Duration length, int count) {
    /** A history of so many operations takes about 4 GB of heap. */
    private static final double LONG_OPERATIONS = 1_000_000;
    /** A run at the rate {@code max} is long from this duration on. */
    private static final Duration LONG_AT_MAX = Duration.ofMinutes(10);

    private static final double SEGMENT_OPERATIONS = 60_000;
    private static final Duration SHORTEST = Duration.ofSeconds(20);
    private static final Duration LONGEST = Duration.ofMinutes(5);

    /**
     * Divides the load into equal segments of at most this length.
     *
     * @throws ScenarioException if they would be too many
     */
    public static Segmentation of(Duration load, Duration length) {
        double count = Math.ceil((double) load.toNanos() / length.toNanos());
        if (count > LongRunReports.SEGMENTS_MAX) {
            throw new ScenarioException("the run would have more than " + LongRunReports.SEGMENTS_MAX
                    + " segments; make them longer with --segment, or the run shorter");
        }
        return new Segmentation(Duration.ofMillis(Math.max(1, load.toMillis() / (long) count)), (int) count);
    }

    /** Returns whether the history of this scenario would be too long to be checked as a whole. */
    public static boolean isLong(Scenario scenario) {
        return scenario.rate() == Rate.MAX
                ? scenario.duration().compareTo(LONG_AT_MAX) > 0
                : operationsPerSecond(scenario) * scenario.duration().toSeconds() > LONG_OPERATIONS;
    }

    /**
     * Returns the length of a segment if the user names none. Faults that come once keep their times, so such a
     * scenario is repeated as it is written.
     */
    public static Duration usualLength(Scenario written) {
        if (written.faults().stream()
                .anyMatch(fault -> fault.trigger().repetition().isEmpty())) {
            return written.duration();
        }
        Duration byRate = Duration.ofSeconds((long) (SEGMENT_OPERATIONS / operationsPerSecond(written)));
        Duration twoRounds = written.faults().stream()
                .flatMap(fault -> fault.trigger().repetition().stream())
                .map(every -> every.first().plus(every.period().multipliedBy(2)))
                .max(Comparator.naturalOrder())
                .orElse(SHORTEST);
        return Collections.max(List.of(SHORTEST, twoRounds, Collections.min(List.of(byRate, LONGEST))));
    }

    private static double operationsPerSecond(Scenario scenario) {
        return scenario.rate()
                + LoadPlan.readsPerSecond(scenario) * scenario.cluster().nodes()
                + LoadPlan.sessions(scenario)
                        .map(sessions -> sessions.clients() * sessions.rate())
                        .orElse(0);
    }

    /** Returns why a {@link Handover} cannot bring the store back to a known state after this scenario. */
    public static Optional<String> whyImpossible(Scenario scenario, StoreProgram program) {
        Predicate<String> answers = program::answers;
        Guarantees promises = scenario.promises().stated()
                ? scenario.promises()
                : program.documentedPromises(scenario.cluster().flags());
        if (!promises.durable() || !promises.hasLinearizableReads()) {
            return Optional.of(
                    "segments need a store that guarantees durable writes and linearizable reads; if this one"
                            + " does, state that under promises");
        } else if (!scenario.episodes().isEmpty()) {
            return Optional.of("episodes take no fixed time, so they cannot be divided into segments");
        } else if (scenario.hasFaultThat(FaultTrait.CHANGES_VERSION)) {
            return Optional.of("an upgrade cannot be repeated in each segment");
        } else if (scenario.workloads().stream().anyMatch(CustomWorkload.class::isInstance)) {
            return Optional.of(
                    "only plain keys can be reset between segments, and no queues, logs or objects of your own");
        } else if (TestCommandsWorkload.in(scenario.workloads()).isPresent()) {
            return Optional.of("what test commands have written cannot be reset between segments");
        } else if (scenario.hasUsers()) {
            return Optional.of("the users of the workload auth cannot be reset between segments");
        } else if (!answers.test(F.DELETE) || !answers.test(F.FINAL_READ)) {
            return Optional.of("segments need a store that can list and delete keys");
        } else if (Handover.resetsEverything(answers)) {
            return Optional.empty();
        }
        List<String> plain = ScenarioFile.workloads().stream()
                .filter(workload -> workload.traits().contains(WorkloadDefinition.Trait.PLAIN_KEYS))
                .map(WorkloadDefinition::kind)
                .toList();
        return scenario.workloads().stream()
                .map(WorkloadDefinition::kind)
                .filter(kind -> !plain.contains(kind))
                .findFirst()
                .map(kind -> "on this store, segments can have only the workloads "
                        + String.join(", ", plain).replaceFirst(", (?=[^,]*$)", " and ") + ", and not " + kind);
    }
}

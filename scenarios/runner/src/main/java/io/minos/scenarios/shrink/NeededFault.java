package io.minos.scenarios.shrink;

import io.minos.checker.history.Quantity;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.Episode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How often a finding recurred with a kind of fault, and how often with the same other kinds but without that one.
 *
 * @param loadWith how long the load ran with the kind, each time until the violation
 * @param displaced the runs without the kind that ended at another violation, which the same bug may cause
 */
record NeededFault(
        FaultKind kind, RepeatRate with, Duration loadWith, RepeatRate without, Duration loadWithout, int displaced) {
    /**
     * So seldom would all failures have come with the fault if the fault made no difference. It is half of
     * what the manual promises, because the search has chosen the scenario for its failures.
     */
    private static final double LUCK_MAX = 0.05;

    /** @param isNew whether the original run failed without the kind */
    static <R> NeededFault of(FaultKind kind, Trial<R> best, List<Trial<R>> controls, boolean isNew) {
        int original = isNew ? 1 : 0;
        return new NeededFault(
                kind,
                best.everyRun(),
                best.exposure(),
                new RepeatRate(
                        original
                                + controls.stream()
                                        .mapToInt(control -> control.record.failed())
                                        .sum(),
                        original
                                + controls.stream()
                                        .mapToInt(control -> control.stints)
                                        .sum()),
                controls.stream().map(Trial::exposure).reduce(Duration.ZERO, Duration::plus),
                controls.stream().mapToInt(control -> control.displaced).sum());
    }

    /** If the fault made no difference, each failure would fall on the two loads in proportion to their times. */
    boolean isProved() {
        double share = (double) loadWith.toNanos()
                / Math.max(1, loadWith.plus(loadWithout).toNanos());
        return with.failed() > 1 && !isRefuted() && without.runs() > 0 && Math.pow(share, with.failed()) <= LUCK_MAX;
    }

    /** Returns how much longer the load must run without the kind, for the failures so far to prove it needed. */
    Duration loadToProve() {
        double share = Math.pow(LUCK_MAX, -1.0 / Math.max(2, with.failed())) - 1;
        return Duration.ofMillis(Math.round(share * loadWith.toMillis())).minus(loadWithout);
    }

    boolean isRefuted() {
        return without.failed() > 0;
    }

    String sentence(Scenario scenario) {
        Set<Target> targets = Stream.concat(
                        scenario.faults().stream(),
                        scenario.episodes().stream()
                                .flatMap(one -> one.retargeted(
                                                target -> target.equals(Episode.NODE) ? one.node() : target)
                                        .faults()))
                .filter(fault -> fault.kind() == kind)
                .map(FaultSpec::target)
                .collect(Collectors.toSet());
        String fault = FaultWords.noun(kind.text());
        if (isRefuted()) return "It also happened without " + fault + ".";
        String other = displaced == 0
                ? ""
                : " However, " + Quantity.of(displaced, "run")
                        + " without that fault showed another violation, which may have the same cause.";
        if (!isProved()) {
            return "Minos ran too little without " + fault + " to tell whether the bug needs that fault." + other;
        }
        return "It needs " + fault + (targets.equals(Set.of(new Target.Leader())) ? " of the leader" : "")
                + ": with that fault it happened in " + with.text() + ", after " + seconds(loadWith)
                + " of load in all, and without it never in " + seconds(loadWithout) + "." + other;
    }

    private static String seconds(Duration time) {
        return Math.max(1, time.plusMillis(500).toSeconds()) + " s";
    }
}

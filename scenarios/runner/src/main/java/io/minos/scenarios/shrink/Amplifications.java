package io.minos.scenarios.shrink;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.SweepAim;
import io.minos.scenarios.shrink.Observation.Injection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Lists the scenarios other than scripts that may fail more often than that of a failing run, each also with fewer
 * kinds of fault: the timed faults as they happened, a storm, a heavier load, and a sweep aimed where it failed.
 */
final class Amplifications {
    private static final Duration AIMED_SWEEP = Duration.ofSeconds(15);
    private static final Duration PLAIN_LOAD = Duration.ofSeconds(4);
    private static final double RATE_MAX = 2_000;
    private static final Duration GAP_MAX = Duration.ofSeconds(2);

    private final Scenario scenario;
    private final Map<Scenario, Variant> variants = new LinkedHashMap<>();
    /** The kinds of the faults before the violation, the likeliest first. */
    private final List<FaultKind> ranked = new ArrayList<>();

    private Amplifications(Scenario scenario) {
        this.scenario = scenario;
    }

    static List<Variant> of(Scenario scenario, Observation observed) {
        Optional<SweepAim> crash = observed.crash();
        var all = new Amplifications(scenario);
        all.rank(observed);
        if (!scenario.sweep().isZero()) all.ranked.add(crash.isPresent() ? 0 : all.ranked.size(), FaultKind.POWER_CUT);
        Scenario base = crash.filter(any -> !scenario.sweep().isZero())
                .map(aim -> ScenarioReductions.changed(
                        scenario, Map.of("sweep", AIMED_SWEEP, "swept", List.of(), SweepAim.FIELD, Optional.of(aim))))
                .orElse(scenario);
        if (base.sweepAt().isPresent() && scenario.sweepAt().isEmpty()) {
            // The crash may need no other fault, and no variant is quicker.
            ShrinkCandidates.lasting(busy(base.withFaults(List.of()).withEpisodes(List.of()), observed), PLAIN_LOAD)
                    .forEach(plain -> all.add("aimed, without other faults", 0.91, plain));
            observed.seen()
                    .filter(any -> base.episodes().isEmpty())
                    .ifPresent(seen -> ShrinkCandidates.lasting(base, seen.plus(GAP_MAX))
                            .forEach(cut -> all.add("aimed at its system call", 0.9, cut)));
            all.add("aimed at its system call", 0.65, base);
            // A file that the first start has left unsynced may fail the state for another reason.
            SweepAim synced = ScenarioReductions.changed(base.sweepAt().get(), Map.of("setUpSynced", true));
            all.add(
                    "aimed, on a synced set-up",
                    0.8,
                    ScenarioReductions.changed(base, Map.of(SweepAim.FIELD, Optional.of(synced))));
        }
        all.addTimed(crash.isPresent() ? base : FaultSelection.unswept(base), observed);
        if (!scenario.hasLimits()) all.addDenser(observed);
        return List.copyOf(all.variants.values());
    }

    /** Every kind of a storm is near the violation, so there the last fault only says whether crashes come first. */
    private void rank(Observation observed) {
        Duration seen = observed.seen().orElse(scenario.duration());
        List<Injection> before = observed.injections().stream()
                .filter(one -> one.at().compareTo(seen) <= 0)
                .toList();
        if (!scenario.hasStorm()) before.forEach(one -> ranked.add(0, one.kind()));
        scenario.allFaults().forEach(fault -> ranked.add(fault.kind()));
        if (scenario.hasStorm() && last(before, 1).stream().anyMatch(one -> crashes(one.kind()))) {
            ranked.sort(Comparator.comparing(kind -> !crashes(kind)));
        }
        before.stream()
                .filter(one -> one.kind() == FaultKind.LATENCY
                        && one.end().plus(GAP_MAX).compareTo(seen) >= 0)
                .forEach(one -> ranked.add(0, one.kind()));
    }

    private static boolean crashes(FaultKind kind) {
        return kind.definition().has(FaultTrait.ENDS_PROCESS);
    }

    /** Neither a storm nor a heavier load is fair to a limit on outages. */
    private void addDenser(Observation observed) {
        Scenario storm = FaultSelection.storm(scenario);
        boolean isPlain = FaultSelection.kinds(scenario).isEmpty();
        if (!storm.hasStorm() && !isPlain) return;
        add(isPlain ? "a heavier load" : "a busy storm", scenario.hasStorm() ? 0.8 : 0.7, busy(storm, observed));
        if (!isPlain) add("a storm", 0.6, storm);
        if (storm.equals(scenario)) {
            add(
                    "a longer load",
                    0.7,
                    ScenarioReductions.changed(
                            storm, Map.of("duration", storm.duration().multipliedBy(3))));
        }
    }

    /** Gives the workloads that have shown the violation all of a heavier load. */
    private static Scenario busy(Scenario base, Observation observed) {
        double rate = Math.min(RATE_MAX, Math.max(1.5 * ShrinkCandidates.USUAL_RATE, 3 * base.rate()));
        return ScenarioReductions.changed(
                ShrinkCandidates.withInvolvedWorkloads(base, observed).orElse(base),
                Map.of("rate", Math.max(base.rate(), rate)));
    }

    private void addTimed(Scenario base, Observation observed) {
        Duration seen = observed.seen().orElse(scenario.duration());
        List<Injection> timed = observed.injections().stream()
                .filter(one -> one.at().compareTo(seen) <= 0)
                .toList();
        if (timed.isEmpty() || !base.episodes().isEmpty() || base.hasStorm()) return;
        for (Scenario cut :
                ShrinkCandidates.lasting(base.withFaults(ObservedFaults.of(scenario, timed)), seen.plus(GAP_MAX))) {
            add(
                    "without the gaps",
                    0.82,
                    cut,
                    fewer -> ShrinkCandidates.tight(fewer, GAP_MAX).get(0));
            add("its timed faults", 0.8, cut);
        }
    }

    private static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    private void add(String step, double chance, Scenario whole) {
        add(step, chance, whole, UnaryOperator.identity());
    }

    private void add(String step, double chance, Scenario whole, UnaryOperator<Scenario> then) {
        Set<FaultKind> all = FaultSelection.kinds(whole);
        FaultSelection.subsets(ranked.stream().filter(all::contains).distinct().toList())
                .forEach((kinds, suffices) -> {
                    Scenario variant = then.apply(FaultSelection.only(kinds, whole));
                    String only = kinds.equals(all)
                            ? ""
                            : kinds.stream()
                                    .map(FaultKind::text)
                                    .sorted()
                                    .collect(Collectors.joining(" and ", ", only ", ""));
                    if (!variant.equals(scenario) && variant.sweep().equals(whole.sweep())) {
                        variants.putIfAbsent(
                                variant, new Variant(step + only, variant, chance * suffices, Variant.Kinship.NEW));
                    }
                });
    }
}

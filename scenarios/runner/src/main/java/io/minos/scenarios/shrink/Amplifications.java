package io.minos.scenarios.shrink;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.checker.internal.state.PlayedEpisode;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.CrashParameters;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.internal.Episode;
import io.minos.scenarios.scenario.internal.EpisodeStep;
import io.minos.scenarios.scenario.internal.SweepAim;
import io.minos.scenarios.shrink.Observation.Injection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lists the scenarios that may fail more often than that of a failing run, each also with fewer kinds of fault: the
 * faults as they happened, the last episodes repeated, a storm, a heavier load, and a sweep aimed where it failed.
 */
final class Amplifications {
    private static final int REPEAT_MAX = 10;
    private static final Duration AIMED_SWEEP = Duration.ofSeconds(15);
    private static final Duration PLAIN_LOAD = Duration.ofSeconds(4);
    private static final double RATE_MAX = 2_000;
    private static final Duration AFTER_EPISODES = Duration.ofSeconds(2);
    private static final Duration GAP_MAX = Duration.ofSeconds(2);
    private static final String STATE = CrashParameters.STATE.name();

    /** @param chance a guess of how often it fails, which only orders the attempts */
    record Variant(String step, Scenario scenario, double chance) {}

    /** An episode with the faults that it injected in the failing run, by the indexes of their steps. */
    private record Played(Episode episode, Map<Integer, Strike> strikes) {}

    private final Scenario scenario;
    private final Map<Scenario, Variant> variants = new LinkedHashMap<>();
    /** The kinds of the faults before the violation, the likeliest first. */
    private final List<FaultKind> ranked = new ArrayList<>();

    private Amplifications(Scenario scenario) {
        this.scenario = scenario;
    }

    /** @param crash the crash state that failed, if the scenario sweeps */
    static List<Variant> of(Scenario scenario, List<Strike> strikes, Observation observed, Optional<SweepAim> crash) {
        var all = new Amplifications(scenario);
        all.rank(observed);
        if (!scenario.sweep().isZero()) all.ranked.add(crash.isPresent() ? 0 : all.ranked.size(), FaultKind.POWER_CUT);
        Scenario base = crash.filter(any -> !scenario.sweep().isZero()).map(aim -> ScenarioReductions.changed(scenario,
                Map.of("sweep", AIMED_SWEEP, "swept", List.of(), SweepAim.FIELD, Optional.of(aim)))).orElse(scenario);
        if (base.sweepAt().isPresent() && scenario.sweepAt().isEmpty()) {
            // The crash may need no other fault, and no variant is quicker.
            ShrinkCandidates.lasting(busy(base.withFaults(List.of()).withEpisodes(List.of()), observed), PLAIN_LOAD)
                    .forEach(plain -> all.add("aimed, without other faults", 0.91, plain));
            observed.seen().filter(any -> base.episodes().isEmpty()).ifPresent(seen -> ShrinkCandidates
                    .lasting(base, seen.plus(GAP_MAX)).forEach(cut -> all.add("aimed at its system call", 0.9, cut)));
            all.add("aimed at its system call", 0.65, base);
            // A file that the first start has left unsynced may fail the state for another reason.
            SweepAim synced = ScenarioReductions.changed(base.sweepAt().get(), Map.of("setUpSynced", true));
            all.add("aimed, on a synced set-up", 0.8,
                    ScenarioReductions.changed(base, Map.of(SweepAim.FIELD, Optional.of(synced))));
        }
        all.addSuspects(crash.isPresent() ? base : FaultSelection.unswept(base), strikes, observed);
        if (!scenario.hasLimits()) all.addDenser(observed);
        return List.copyOf(all.variants.values());
    }

    /** Every kind of a storm is near the violation, so there the last fault only says whether crashes come first. */
    private void rank(Observation observed) {
        Duration seen = observed.seen().orElse(scenario.duration());
        List<Injection> before = observed.injections().stream().filter(one -> one.at().compareTo(seen) <= 0).toList();
        if (!scenario.hasStorm()) before.forEach(one -> ranked.add(0, one.kind()));
        scenario.allFaults().forEach(fault -> ranked.add(fault.kind()));
        if (scenario.hasStorm() && last(before, 1).stream().anyMatch(one -> crashes(one.kind()))) {
            ranked.sort(Comparator.comparing(kind -> !crashes(kind)));
        }
        before.stream().filter(one -> one.kind() == FaultKind.LATENCY && one.end().plus(GAP_MAX).compareTo(seen) >= 0)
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
            add("a longer load", 0.7,
                    ScenarioReductions.changed(storm, Map.of("duration", storm.duration().multipliedBy(3))));
        }
    }

    /** Gives the workloads that have shown the violation all of a heavier load. */
    private static Scenario busy(Scenario base, Observation observed) {
        double rate = Math.min(RATE_MAX, Math.max(1.5 * ShrinkCandidates.USUAL_RATE, 3 * base.rate()));
        return ScenarioReductions.changed(ShrinkCandidates.withInvolvedWorkloads(base, observed).orElse(base),
                Map.of("rate", Math.max(base.rate(), rate)));
    }

    /** The cause is most often in the last episode, or in the last few faults. */
    private void addSuspects(Scenario base, List<Strike> strikes, Observation observed) {
        List<Played> played = IntStream.range(0, Math.min(base.episodes().size(), observed.episode().orElse(0)))
                .mapToObj(index -> played(base.episodes().get(index), index + 1, strikes)).toList();
        List<Injection> timed = strikes.stream().map(Strike::injection)
                .filter(any -> base.episodes().isEmpty() && !base.hasStorm()).toList();
        if (!timed.isEmpty()) {
            List<FaultSpec> faults = ObservedFaults.of(scenario, timed);
            Duration end = observed.seen().orElse(scenario.duration()).plus(GAP_MAX);
            for (Scenario cut : ShrinkCandidates.lasting(base.withFaults(faults), end)) {
                add("without the gaps", 0.82, cut, fewer -> ShrinkCandidates.tight(fewer, GAP_MAX).get(0));
                add("as it happened", 0.8, cut);
            }
        }
        double likely = 1;
        for (int count : List.of(1, 2, 4)) {
            if (!played.isEmpty()) {
                addRepeated(0.8 * (count >= played.size() ? 1 : likely), base,
                        last(played, count).stream().map(Amplifications::fixed).toList());
            }
            likely *= 0.85;
        }
    }

    private static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    /** Matches the steps with the faults of the episode's last play. A fault without effect has no strike. */
    private static Played played(Episode episode, int number, List<Strike> strikes) {
        Optional<PlayedEpisode> play = strikes.stream().flatMap(strike -> strike.play().stream())
                .filter(one -> one.number() == number).reduce((earlier, later) -> later);
        Deque<Strike> left = strikes.stream().filter(strike -> play.isPresent() && strike.play().equals(play))
                .collect(Collectors.toCollection(ArrayDeque::new));
        Map<Integer, Strike> byStep = new HashMap<>();
        for (int index = 0; index < episode.steps().size() && !left.isEmpty(); index++) {
            if (episode.steps().get(index) instanceof EpisodeStep.Inject inject
                    && inject.fault().kind() == left.element().injection().kind()) {
                byStep.put(index, left.remove());
            }
        }
        return new Played(episode, byStep);
    }

    /** Fixes the role of the episode's node and the state of each power cut, which the failing run has drawn. */
    private static Episode fixed(Played played) {
        Episode episode = played.episode();
        List<EpisodeStep> steps = new ArrayList<>(episode.steps());
        Target node = episode.node();
        for (Map.Entry<Integer, Strike> struck : new TreeMap<>(played.strikes()).entrySet()) {
            FaultSpec fault = ((EpisodeStep.Inject) steps.get(struck.getKey())).fault();
            Injection hit = struck.getValue().injection();
            struck.getValue().state()
                    .ifPresent(state -> steps.set(struck.getKey(), new EpisodeStep.Inject(fault.with(STATE, state))));
            if (node instanceof Target.Any && fault.target().equals(Episode.NODE) && hit.leader().isPresent()) {
                node = hit.targets().contains(hit.leader().get()) ? new Target.Leader() : new Target.Follower();
            }
        }
        return new Episode(episode.name(), node, steps, true, episode.repeat());
    }

    private void addRepeated(double chance, Scenario base, List<Episode> episodes) {
        long onceMillis = episodes.stream().mapToLong(episode -> episode.repeated(1).expectedTime().toMillis()).sum();
        int times = (int) Math.max(2, Math.min(REPEAT_MAX, FaultSelection.LOAD.toMillis() / onceMillis));
        add("repeated", chance, ScenarioReductions.changed(base, Map.of("faults", List.of(), "duration", AFTER_EPISODES,
                "majorityFirst", false, "episodes",
                episodes.stream().map(episode -> episode.repeated(Math.max(times, episode.repeat()))).toList())));
    }

    private void add(String step, double chance, Scenario whole) {
        add(step, chance, whole, UnaryOperator.identity());
    }

    private void add(String step, double chance, Scenario whole, UnaryOperator<Scenario> then) {
        Set<FaultKind> all = FaultSelection.kinds(whole);
        FaultSelection.subsets(ranked.stream().filter(all::contains).distinct().toList()).forEach((kinds, suffices) -> {
            Scenario variant = then.apply(FaultSelection.only(kinds, whole));
            String only = kinds.equals(all) ? "" : kinds.stream().map(FaultKind::text).sorted()
                    .collect(Collectors.joining(" and ", ", only ", ""));
            if (!variant.equals(scenario) && variant.sweep().equals(whole.sweep()) && ShrinkCandidates.isValid(variant)
                    && GuaranteeBounds.hold(scenario, variant)) {
                variants.putIfAbsent(variant, new Variant(step + only, variant, chance * suffices));
            }
        });
    }
}

package io.minos.scenarios.shrink;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.checker.internal.state.PlayedEpisode;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.CrashParameters;
import io.minos.nemesis.internal.FaultDefinition.Mechanism;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.internal.Episode;
import io.minos.scenarios.scenario.internal.EpisodeStep;
import io.minos.scenarios.scenario.internal.SweepAim;
import io.minos.scenarios.shrink.Observation.Injection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lists the scenarios that may fail more often than that of a failing run. Each keeps the few episodes nearest to the
 * violation, fixes what was drawn in them, and repeats them. Some also tie the faults to the log lines that preceded
 * them, and hold that window open. A sweep is aimed at the system call where it failed.
 */
final class Amplifications {
    /** The repetitions fill about this time, so that a run stays within a minute. */
    private static final Duration LOAD = Duration.ofSeconds(20);
    private static final int REPEAT_MAX = 10;
    private static final Duration AIMED_SWEEP = Duration.ofSeconds(15);
    private static final Duration PLAIN_LOAD = Duration.ofSeconds(4);
    private static final Duration AFTER_EPISODES = Duration.ofSeconds(2);
    private static final Duration SIGN_WITHIN = Duration.ofSeconds(8);
    private static final Duration GAP_MAX = Duration.ofSeconds(2);
    /** A fault follows its sign by about this much without any step that waits. */
    private static final Duration DELAY_MIN = Duration.ofMillis(20);
    private static final String STATE = CrashParameters.STATE.name();

    /** @param chance a guess of how often it fails, which only orders the attempts */
    record Variant(String step, Scenario scenario, double chance) {}

    /** An episode with the faults that it injected in the failing run, by the indexes of their steps. */
    private record Played(Episode episode, Map<Integer, Strike> strikes) {}

    private final Scenario scenario;
    private final List<Variant> variants = new ArrayList<>();

    private Amplifications(Scenario scenario) {
        this.scenario = scenario;
    }

    /** @param crash the crash state that failed, if the scenario sweeps */
    static List<Variant> of(Scenario scenario, List<Strike> strikes, Observation observed, Optional<SweepAim> crash) {
        var all = new Amplifications(scenario);
        Scenario base = crash.filter(any -> !scenario.sweep().isZero()).map(aim -> ScenarioReductions.changed(scenario,
                Map.of("sweep", AIMED_SWEEP, "swept", List.of(), SweepAim.FIELD, Optional.of(aim)))).orElse(scenario);
        if (base.sweepAt().isPresent() && scenario.sweepAt().isEmpty()) {
            if (!base.allFaults().isEmpty()) { // The crash may need no other fault, and no variant is quicker.
                ShrinkCandidates.lasting(base.withFaults(List.of()).withEpisodes(List.of()), PLAIN_LOAD)
                        .forEach(plain -> all.add("aimed, without other faults", 0.91, plain));
            }
            observed.seen().filter(any -> base.episodes().isEmpty()).ifPresent(seen -> ShrinkCandidates
                    .lasting(base, seen.plus(GAP_MAX)).forEach(cut -> all.add("aimed at its system call", 0.9, cut)));
            all.add("aimed at its system call", 0.65, base);
            // A file that the first start has left unsynced may fail the state for another reason.
            SweepAim synced = ScenarioReductions.changed(base.sweepAt().get(), Map.of("setUpSynced", true));
            all.add("aimed, on a synced set-up", 0.8,
                    ScenarioReductions.changed(base, Map.of(SweepAim.FIELD, Optional.of(synced))));
        }
        if (base.sweepAt().isPresent() || scenario.sweep().isZero()) {
            all.addSuspects(base, strikes, observed);
        }
        return all.variants;
    }

    /** The cause is most often in the last episode, or in the last few faults. */
    private void addSuspects(Scenario base, List<Strike> strikes, Observation observed) {
        List<Played> played = IntStream.range(0, Math.min(base.episodes().size(), observed.episode().orElse(0)))
                .mapToObj(index -> played(base.episodes().get(index), index + 1, strikes)).toList();
        List<Strike> timed = strikes.stream()
                .filter(strike -> strike.play().isEmpty() && strike.injection().kind() != FaultKind.COMMAND).toList();
        double likely = 1;
        for (int count : List.of(1, 2, 4)) {
            if (!timed.isEmpty()) {
                addVariants(base, List.of(asEpisode(last(timed, count))), count >= timed.size() ? 1 : likely);
            }
            if (!played.isEmpty()) {
                addVariants(base, last(played, count), count >= played.size() ? 1 : likely);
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

    /** Writes timed faults as steps. The episode's node is the last one that a fault hit alone. */
    private Played asEpisode(List<Strike> strikes) {
        List<Injection> injections = strikes.stream().map(Strike::injection).toList();
        List<FaultSpec> faults = ObservedFaults.of(scenario, injections, true);
        Optional<String> node = injections.stream().map(Injection::targets).filter(hit -> hit.size() == 1)
                .map(hit -> hit.get(0)).reduce((earlier, later) -> later);
        List<EpisodeStep> steps = new ArrayList<>();
        Map<Integer, Strike> byStep = new HashMap<>();
        Duration busyUntil = injections.get(0).at();
        for (int index = 0; index < strikes.size(); index++) {
            Injection hit = injections.get(index);
            boolean overlaps = hit.at().compareTo(busyUntil) < 0;
            if (index > 0 && !overlaps) steps.add(new EpisodeStep.Heal(Optional.empty()));
            Duration gap = index == 0 ? Duration.ofSeconds(1) // The load gives the store something to lose.
                    : hit.at().minus(overlaps ? injections.get(index - 1).at() : busyUntil);
            steps.add(new EpisodeStep.Wait(
                    ObservedFaults.rounded(overlaps || gap.compareTo(GAP_MAX) < 0 ? gap : GAP_MAX)));
            byStep.put(steps.size(), strikes.get(index));
            Target target = hit.targets().size() != 1 ? faults.get(index).target()
                    : hit.targets().equals(node.stream().toList()) ? Episode.NODE : Episode.PEER;
            Duration length = faults.get(index).duration();
            steps.add(new EpisodeStep.Inject(hit.kind(), target, faults.get(index).parameters(),
                    length.isZero() ? ObservedFaults.max(DELAY_MIN, ObservedFaults.rounded(hit.end().minus(hit.at())))
                            : length));
            busyUntil = ObservedFaults.max(busyUntil, hit.end());
        }
        String name = injections.stream().map(hit -> hit.kind().text()).collect(Collectors.joining(", "));
        return new Played(new Episode(name, new Target.Any(), steps, true), byStep);
    }

    private void addVariants(Scenario base, List<Played> suspects, double likely) {
        List<Played> fixed = suspects.stream().map(Amplifications::fixed).toList();
        List<Episode> plain = fixed.stream().map(Played::episode).toList();
        addRepeated("repeated", 0.7 * likely, base, plain);
        if (base.sweepAt().isEmpty()) {
            List<Episode> tied = fixed.stream().map(one -> tied(one, true)).toList();
            addRepeated("tied to its signs, and repeated", 0.56 * likely, base, tied);
            addRepeated("tied, held open and repeated", 0.48 * likely, base,
                    fixed.stream().map(one -> heldOpen(tied(one, false))).toList());
        }
    }

    /** Fixes the role of the episode's node and the state of each power cut, which the failing run has drawn. */
    private static Played fixed(Played played) {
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
        return new Played(new Episode(episode.name(), node, steps, true, episode.repeat()), played.strikes());
    }

    /**
     * Has each fault wait for its log line, in place of the steps that waited before it.
     *
     * @param delayed whether the fault keeps its distance from that line, or follows at once
     */
    private static Episode tied(Played played, boolean delayed) {
        List<EpisodeStep> steps = new ArrayList<>();
        for (int index = 0; index < played.episode().steps().size(); index++) {
            EpisodeStep step = played.episode().steps().get(index);
            Optional<Strike.Sign> sign = Optional.ofNullable(played.strikes().get(index)).flatMap(Strike::sign);
            if (sign.isPresent() && step instanceof EpisodeStep.Inject inject
                    && (inject.fault().target().equals(Episode.NODE) || inject.fault().target() instanceof Target.All)) {
                var await = new EpisodeStep.Await("before-" + inject.fault().kind().text(), inject.fault().target(),
                        SIGN_WITHIN, Optional.empty());
                while (!steps.isEmpty() && (steps.get(steps.size() - 1) instanceof EpisodeStep.Wait
                        || steps.get(steps.size() - 1) instanceof EpisodeStep.Await)) {
                    if (steps.remove(steps.size() - 1) instanceof EpisodeStep.Await earlier) await = earlier;
                }
                steps.add(new EpisodeStep.Await(await.state(), await.among(), await.within(),
                        Optional.of(sign.get().logLine())));
                if (delayed && sign.get().delay().compareTo(DELAY_MIN) > 0) {
                    steps.add(new EpisodeStep.Wait(sign.get().delay()));
                }
            }
            steps.add(step);
        }
        return played.episode().with(steps);
    }

    /** Slow syncs lengthen the window of a crash, and slow links that of any other fault. */
    private Episode heldOpen(Episode episode) {
        boolean crashes = episode.faults().anyMatch(fault -> fault.facts().has(FaultTrait.CRASHES));
        boolean isTraced = episode.faults().anyMatch(fault -> fault.kind().definition().uses(Mechanism.TRACER));
        var hold = crashes && !isTraced
                ? new EpisodeStep.Inject(FaultKind.SLOW_DISK, Episode.NODE, Map.of(), Duration.ZERO)
                : new EpisodeStep.Inject(FaultKind.LATENCY, new Target.All(), Map.of("latency", "50ms"), Duration.ZERO);
        FaultKind kind = hold.fault().kind();
        return !scenario.promises().covers(kind.text()) || episode.faults().anyMatch(fault -> fault.kind() == kind)
                ? episode : episode.with(Stream.concat(Stream.of(hold), episode.steps().stream()).toList());
    }

    private void addRepeated(String step, double chance, Scenario base, List<Episode> episodes) {
        long onceMillis = episodes.stream().mapToLong(episode -> episode.repeated(1).expectedTime().toMillis()).sum();
        int times = (int) Math.max(2, Math.min(REPEAT_MAX, LOAD.toMillis() / onceMillis));
        add(step, chance, ScenarioReductions.changed(base, Map.of("faults", List.of(), "duration", AFTER_EPISODES,
                "majorityFirst", false, "episodes",
                episodes.stream().map(episode -> episode.repeated(Math.max(times, episode.repeat()))).toList())));
    }

    private void add(String step, double chance, Scenario variant) {
        if (!variant.equals(scenario) && ShrinkCandidates.isValid(variant) && GuaranteeBounds.hold(scenario, variant)
                && variants.stream().noneMatch(other -> other.scenario().equals(variant))) {
            variants.add(new Variant(step, variant, chance));
        }
    }
}

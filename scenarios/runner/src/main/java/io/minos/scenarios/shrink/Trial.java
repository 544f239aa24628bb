package io.minos.scenarios.shrink;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.shrink.ShrinkSearch.Attempt;
import io.minos.scenarios.shrink.ShrinkSearch.Outcome;
import io.minos.scenarios.shrink.ShrinkSearch.Stint;
import io.minos.scenarios.shrink.Variant.Kinship;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One scenario of a search, with all that its runs have shown. It is counted in plays. A script's play is one
 * repetition, a storm or a load without faults has a play for each two seconds, and any other run is a single play.
 *
 * @param <R> a failing run
 */
final class Trial<R> {
    /** A script is repeated for at most so long, which leaves a small store time to start and be read in 30 s. */
    static final double SCRIPT_SECONDS = 17;

    private static final double SECONDS_PER_PLAY = 2;
    private static final double RELIABLE = 0.985;
    /** Spare repetitions cost nothing in a run that fails, and a cut or another machine may make a bug rarer. */
    private static final int MARGIN = 2;

    private static final int REPEAT_MIN = 2;
    private static final double STEP_SECONDS = 0.25;
    /** Each unit of a scenario's weight costs it this share of its value. */
    private static final double COST_OF_WEIGHT = 0.025;

    final Scenario scenario;
    final Set<FaultKind> kinds;
    final boolean isScript;
    private final boolean isContinuous;
    private final double simplicity;
    private Variant variant;
    private Optional<Trial<R>> parent;
    private FailureRate evidence = FailureRate.UNSEEN;
    private Optional<FailureRate> rate = Optional.empty();
    /** The repetitions of a script are fixed by its first run alone, so that all such runs are of the same file. */
    private int repeat;

    private double plays;
    private double seconds;
    private double wallSeconds;
    private double earliestSeconds = Double.MAX_VALUE;
    private double longestSeconds;
    private int unjudged;
    private Set<String> change;
    private double discount = 1;

    /** Its runs alone, and its last failure in one of them. */
    RepeatRate record = RepeatRate.NONE;

    Optional<R> failure = Optional.empty();
    /** Its last failure that did not stop at a first sign. */
    Optional<R> violation = Optional.empty();
    /** So many runs have waited for the whole bound, and shown no violation. */
    int unconfirmed;
    /** All runs in which it was played, also beside other scripts. */
    int stints;

    int running;
    int displaced;
    boolean isSuspect;
    boolean isRefused;
    boolean mustRunAlone;

    Trial(Variant variant, Optional<Trial<R>> parent) {
        this.variant = variant;
        this.parent = parent;
        scenario = variant.scenario();
        kinds = FaultSelection.kinds(scenario);
        isScript = Variants.isScript(scenario);
        isContinuous = scenario.sweep().isZero() && (scenario.hasStorm() || kinds.isEmpty());
        change = parent.map(from -> change(from.scenario, scenario)).orElse(Set.of());
        simplicity = Math.exp(-COST_OF_WEIGHT * ScenarioSize.weight(scenario));
    }

    /** Takes the guess of another scenario that has led here, unless this one has variants of its own. */
    void derive(Variant other, Trial<R> from) {
        if (isSuspect || parent.isEmpty() || (other.kinship() == Kinship.NEW && other.chance() <= variant.chance())) {
            return;
        }
        variant = other;
        parent = Optional.of(from);
        change = change(from.scenario, scenario);
    }

    /** Returns what a cut has done to the cluster and the load: the parts that it sets, or else those that it drops. */
    private static Set<String> change(Scenario before, Scenario after) {
        Set<String> set = parts(after);
        set.removeAll(parts(before));
        Set<String> dropped = parts(before);
        dropped.removeAll(parts(after));
        return set.isEmpty() ? dropped : set;
    }

    private static Set<String> parts(Scenario scenario) {
        Set<String> parts = new HashSet<>();
        for (Record each : List.of(scenario, scenario.cluster())) {
            Components.of(each).forEach((name, value) -> {
                if (Set.of("cluster", "episodes", "faults").contains(name)) return;
                (value instanceof Map<?, ?> map
                                ? map.entrySet()
                                : value instanceof List<?> list ? list : List.of(value))
                        .forEach(part -> parts.add(name + part));
            });
        }
        return parts;
    }

    /** Returns what it shares with its relatives: the same cut of the load, the same pattern of faults, or a storm. */
    Set<String> family() {
        if (variant.kinship() != Kinship.NEW) return variant.kinship() == Kinship.CUT ? change : Set.of();
        return isScript
                ? Set.of(variant.step() + scenario.allFaults().size())
                : scenario.hasStorm() ? Set.of("storm") : Set.of();
    }

    /** Returns whether it is being tried, or has been tried in vain. */
    boolean isInDoubt() {
        return !isSuspect && stints + running > 0;
    }

    String step() {
        return variant.step();
    }

    /** Returns this trial, and those from which it was made by cuts. */
    Stream<Trial<R>> lineage() {
        return Stream.concat(
                Stream.of(this),
                parent.filter(any -> variant.kinship() == Kinship.CUT).stream().flatMap(Trial::lineage));
    }

    /** Returns whether a cut has made this trial from one of these. */
    boolean isCutOf(List<Trial<R>> others) {
        return variant.kinship() == Kinship.CUT
                && parent.filter(others::contains).isPresent();
    }

    /**
     * Must be called on every trial after any has run, because a guess follows the rate of the parent.
     *
     * @param doubts how many of its relatives have not failed
     */
    void guessAgain(long doubts) {
        discount = isSuspect ? 1 : Math.pow(variant.kinship() == Kinship.CUT ? 0.2 : 0.8, doubts);
        rate = Optional.empty();
    }

    FailureRate rate() {
        if (rate.isEmpty()) {
            rate = Optional.of(kin().map(from -> from.rate().ofVariant(discount * variant.chance(), variant.kinship()))
                    .orElseGet(() -> FailureRate.guess(discount * variant.chance(), playsMax()))
                    .and(evidence));
        }
        return rate.get();
    }

    private Optional<Trial<R>> kin() {
        return parent.filter(from ->
                variant.kinship() != Kinship.NEW && from.isScript == isScript && from.isContinuous == isContinuous);
    }

    /** A script's play is measured, with the calm that follows it. */
    double playSeconds() {
        if (!isScript) return isContinuous ? SECONDS_PER_PLAY : loadSeconds();
        // A violation cuts its play short, so the guess counts as one more play.
        double guess = kin().map(from -> from.playSeconds() * Math.max(1, statedSeconds() / from.statedSeconds()))
                .orElse(statedSeconds());
        return (seconds + guess) / (plays + 1);
    }

    private double statedSeconds() {
        Episode episode = scenario.episodes().get(0);
        return STEP_SECONDS * (episode.steps().size() + 2)
                + Stream.concat(
                                episode.faults().map(one -> one.duration()),
                                episode.steps(EpisodeStep.Wait.class).map(EpisodeStep.Wait::time))
                        .mapToDouble(Trial::seconds)
                        .sum();
    }

    double loadSeconds() {
        return isScript
                ? playsPerRun() * playSeconds()
                : seconds(scenario.expectedLoadTime()
                        .plus(scenario.sweepAt().isPresent() ? Duration.ZERO : scenario.sweep()));
    }

    private double playsMax() {
        return !isScript
                ? Math.max(1, loadSeconds() / playSeconds())
                : Math.max(REPEAT_MIN, Math.min(Episode.REPEAT_MAX, Math.floor(SCRIPT_SECONDS / playSeconds())));
    }

    /** A script is repeated until it would hardly ever pass, as far as the time allows. */
    double playsPerRun() {
        if (repeat > 0 || !isScript) return isScript ? repeat : playsMax();
        double most = playsMax();
        int enough = REPEAT_MIN;
        while (enough < most && rate().within(enough) < RELIABLE * rate().chanceAtAll()) enough += 1 + enough / 4;
        return Math.min(most, MARGIN * enough);
    }

    /** Returns the scenario of a run of this trial alone. */
    Scenario whole() {
        if (!isScript) return scenario;
        repeat = (int) playsPerRun();
        return scenario.withEpisodes(List.of(scenario.episodes().get(0).repeated(repeat)));
    }

    /** Returns what the scenario is worth as a result, if a run of so many plays has this hazard in each. */
    double value(double playsOfRun, double hazard) {
        return simplicity * Math.pow(FailureRate.within(playsOfRun, hazard), 2);
    }

    double value() {
        double playsOfRun = playsPerRun();
        return rate().expected(hazard -> value(playsOfRun, hazard));
    }

    /** @param otherwise the chance that something else in the run would have caused a failure during the stint */
    void add(Stint stint, boolean recurred, double otherwise) {
        double missed = isContinuous ? seconds(stint.time()) / SECONDS_PER_PLAY : stint.missed();
        double suspected = isContinuous ? Math.min(1, stint.suspected()) : stint.suspected();
        if (isContinuous) missed = Math.max(0, missed - suspected / 2);
        if (missed + suspected == 0) return;
        // Another violation ends a run early, so a scenario that causes one must not share its runs.
        mustRunAlone |= !recurred && suspected > 0;
        evidence = evidence.afterMisses(recurred ? missed : missed + suspected);
        if (recurred && suspected > 0) {
            evidence = evidence.afterFailure(suspected, otherwise);
            isSuspect = true;
        }
        plays += missed + suspected;
        seconds += seconds(stint.time());
        stints++;
    }

    /** Counts a run of this trial alone. */
    void count(Attempt<R> attempt) {
        if (attempt.outcome() == Outcome.INCONCLUSIVE) {
            unjudged++;
            return;
        }
        record = record.and(attempt.failure().isPresent());
        wallSeconds += seconds(attempt.took());
        longestSeconds = Math.max(longestSeconds, seconds(attempt.took()));
        displaced += attempt.outcome() == Outcome.DISPLACED ? 1 : 0;
        if (attempt.failure().isPresent()) {
            failure = attempt.failure();
            earliestSeconds =
                    Math.min(earliestSeconds, seconds(attempt.stints().get(0).time()));
        }
    }

    /** Once the scenario has failed, a run without a verdict counts as one that did not. */
    RepeatRate everyRun() {
        return new RepeatRate(record.failed(), record.runs() + (failure.isPresent() ? unjudged : 0));
    }

    int unjudged() {
        return unjudged;
    }

    /** Returns for how long its load has run, until a violation if one came. */
    Duration exposure() {
        return Duration.ofMillis(Math.round(1_000 * seconds));
    }

    /** Returns the shortest load with which it has failed. */
    Duration earliest() {
        return Duration.ofMillis(failure.isEmpty() ? 0 : Math.round(1_000 * earliestSeconds));
    }

    /** Returns how long a run of it alone is likely to take, if a violation ends the run. */
    double expectedSeconds(double overheadSeconds) {
        double playsOfRun = playsPerRun();
        double untilFailure = rate().expected(hazard ->
                hazard == 0 ? playsOfRun : FailureRate.within(playsOfRun, hazard) / FailureRate.within(1, hazard));
        return (wallSeconds + overheadSeconds + untilFailure * playSeconds()) / (record.runs() + 1);
    }

    double longestSeconds() {
        return longestSeconds;
    }

    static double seconds(Duration time) {
        return time.toMillis() / 1e3;
    }
}

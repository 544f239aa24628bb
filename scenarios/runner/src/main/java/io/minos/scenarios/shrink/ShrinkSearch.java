package io.minos.scenarios.shrink;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.shrink.Variant.Kinship;
import io.minos.scenarios.shrink.episode.FaultTimeline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the runs of a shrink. A scenario is worth more the simpler it is and the more often it fails, and the next
 * run goes to the scenario that promises the greatest gain over the best one, for each second that the run takes.
 * Scripts that have not failed yet share a cluster. The last part of the time measures the best scenario, and confirms
 * it if the other runs have stopped at a {@link FirstSign}.
 *
 * <p>It performs nothing, and several of its runs may be under way at once. For one thread.
 *
 * @param <R> a failing run
 */
final class ShrinkSearch<R extends ShrinkSearch.Failure> {
    static final int MEASURED_RUNS_MIN = 5;
    static final int MEASURED_RUNS_MAX = 10;
    private static final double MEASUREMENT_SHARE_MAX = 0.4;
    /** The search does not end early for a confirmation that takes more of the time than this. */
    private static final double CONFIRMATION_SHARE_MAX = 0.5;
    /** If the violation has not recurred in this share of the time, any recurrence is worth so much more. */
    private static final double PATIENCE = 0.35;

    private static final double ANY_RECURRENCE = 0.3;
    /** A run must promise this share of the best value. */
    private static final double GAIN_MIN = 0.004;

    /** The least initial estimate of the overhead of a run that stops at the first sign. */
    private static final double SIGN_SECONDS = 15;

    private static final int SHARED_PLAYS = 2;
    private static final double SHARED_SECONDS = 14;
    /** A script that is this likely to fail gets a cluster of its own, so that its failure counts at once. */
    private static final double LIKELY = 0.5;

    private static final int CONTROLS_MAX = 3;
    private static final double CONTROL_SECONDS_MAX = 30;
    private static final int UNJUDGED_MAX = 3;
    private static final int UNCONFIRMED_MAX = MEASURED_RUNS_MAX;
    private static final int RELATIVES_PER_RUN = 2;
    private static final int DISPLACED_MAX = 3;

    /** A run that showed the violation. */
    interface Failure {
        Observation observation();

        FaultTimeline timeline();

        /** Returns whether a node exits whenever it is started. */
        boolean cannotStart();

        /** Returns how much longer than its load the run took. */
        Duration overhead();
    }

    enum Purpose {
        CANDIDATE,
        CONTROL,
        MEASUREMENT,
        /** A measurement that does not stop at the first sign. */
        CONFIRMATION
    }

    /** Another violation has ended a {@code DISPLACED} run, and an {@code INCONCLUSIVE} one has no verdict. */
    enum Outcome {
        RECURRED,
        MISSED,
        DISPLACED,
        INCONCLUSIVE,
        REFUSED
    }

    /**
     * The part of a run that one script had, or the whole run of any other scenario.
     *
     * @param missed the plays before the violation can have arisen
     * @param suspected the plays in which it can have arisen
     * @param time of the load, until the violation
     */
    record Stint(double missed, double suspected, Duration time) {}

    /** @param stints one for each trial of the job, unless the run has no verdict */
    record Attempt<R>(Outcome outcome, Optional<R> failure, List<Stint> stints, Duration took) {}

    /** One run. If it is {@code shared}, the trials are its episodes. */
    record Job<R>(
            Scenario scenario, List<Trial<R>> trials, boolean shared, Purpose purpose, String step, boolean failFast) {}

    /**
     * The best failing scenario so far; {@code finished} is true once nothing else is worth a run. If its failures are
     * only first signs, it has not {@code repeated} the violation, and {@code failure} is the original run.
     */
    record State<R>(
            Scenario scenario,
            R failure,
            RepeatRate rate,
            boolean repeated,
            boolean finished,
            List<NeededFault> faults) {}

    private final R original;
    private final Set<FaultKind> originalKinds = new TreeSet<>();
    private final Variants variants;
    private final double budget;
    /** How much longer a confirmation takes than another failing run; zero if every failure is a violation. */
    private final double savedSeconds;
    /** Whether the violation is a wait that begins after the load, which cannot tell the scripts of a cluster apart. */
    private final boolean hangsAfterLoad;

    private final Map<Scenario, Trial<R>> trials = new LinkedHashMap<>();
    private final Trial<R> root;
    /** These trials come first, whatever they promise. */
    private final Deque<Trial<R>> opening = new ArrayDeque<>();
    /** The last failure on a shared cluster, which is the result if no scenario fails alone. */
    private Optional<State<R>> sharedFailure = Optional.empty();

    private Trial<R> best;
    private double overhead;
    private double left;
    private int lanes = 1;
    private int judged;
    /** Of the runs that stop at their first violation, so many have shown the right one, and so many another. */
    private int recurred;

    private int displaced;
    private int controls;
    private boolean isControlling;
    private boolean isConfirming;
    private boolean finished;

    /**
     * @param scenario with a seed
     * @param saved by a run that stops at the first sign; zero if no run does
     */
    ShrinkSearch(Scenario scenario, R failure, Duration budget, Duration saved) {
        savedSeconds = Trial.seconds(saved);
        original = failure;
        variants = new Variants(scenario, failure);
        this.budget = Trial.seconds(budget);
        left = this.budget;
        overhead = Math.max(Trial.seconds(failure.overhead()) - savedSeconds, Math.min(savedSeconds, SIGN_SECONDS));
        root = new Trial<>(new Variant("the original", scenario, 0.95, Kinship.NEW), Optional.empty());
        trials.put(scenario, root);
        best = root;
        expand(root, failure);
        Observation observed = failure.observation();
        observed.injections().forEach(fault -> originalKinds.add(fault.kind()));
        observed.crash().ifPresent(any -> originalKinds.add(FaultKind.POWER_CUT));
        Duration seen = observed.seen().orElse(scenario.expectedLoadTime());
        hangsAfterLoad = savedSeconds > 0 && seen.compareTo(scenario.expectedLoadTime()) >= 0;
        boolean precedesFaults = observed.crash().isEmpty()
                && observed.injections().stream().allMatch(fault -> fault.at().compareTo(seen) > 0);
        if (scenario.aged()) {
            opening.add(
                    trial(new Variant(ShrinkCandidates.EMPTY_STORE, scenario.withAged(false), 0.6, Kinship.CUT), root));
        }
        Trial<R> plain = trial(
                new Variant(
                        "no faults",
                        Variants.withoutFaults(
                                scenario,
                                precedesFaults
                                        ? Collections.min(List.of(seen.multipliedBy(2), scenario.expectedLoadTime()))
                                        : Duration.ZERO),
                        precedesFaults ? 0.95 : 0.2,
                        Kinship.NEW),
                root);
        // With little time, the first run must repeat the violation.
        if (4 * (plain.loadSeconds() + overhead) <= this.budget) opening.add(plain);
        Variants.sweep(scenario, failure)
                .map(sweep -> trial(sweep, root))
                .filter(sweep -> sweep.loadSeconds() + overhead <= this.budget)
                .ifPresent(opening::add);
    }

    private Trial<R> trial(Variant variant, Trial<R> parent) {
        Trial<R> trial =
                trials.computeIfAbsent(variant.scenario(), absent -> new Trial<>(variant, Optional.of(parent)));
        if (trial != parent) trial.derive(variant, parent);
        return trial;
    }

    private void expand(Trial<R> parent, R failure) {
        // A failure on a shared cluster may be another script's, so the cuts wait until it has come again.
        variants.of(parent.scenario, failure).stream()
                .filter(variant -> variant.kinship() != Kinship.CUT || parent == root || parent.failure.isPresent())
                .forEach(variant -> trial(variant, parent));
    }

    /**
     * Returns the next run, or nothing if none is worth starting now.
     *
     * @param running how many of the earlier jobs are under way
     */
    Optional<Job<R>> next(Duration timeLeft, int running) {
        left = Trial.seconds(timeLeft);
        lanes = Math.max(lanes, running + 1);
        Optional<Job<R>> job = Optional.ofNullable(opening.poll()).map(trial -> alone(trial, Purpose.CANDIDATE));
        if (job.isEmpty() && isTimeToConfirm()) job = confirm();
        if (job.isEmpty() && !isTimeToMeasure()) job = search();
        if (job.isEmpty() && (finished || isTimeToMeasure())) job = confirm();
        if (job.isEmpty() && best.failure.isPresent()) job = measure();
        job.ifPresent(chosen -> chosen.trials().forEach(trial -> trial.running++));
        if (job.filter(chosen -> chosen.purpose() == Purpose.CONTROL).isPresent()) {
            controls++;
            isControlling = true;
        }
        guessAgain();
        return job;
    }

    /** A scenario that seldom fails needs no exact rate, so the search for a better one goes on for longer. */
    private boolean isTimeToMeasure() {
        int runs = best.rate().within(best.playsPerRun()) < LIKELY ? MEASURED_RUNS_MIN - 1 : MEASURED_RUNS_MAX - 2;
        return isFinal()
                || (best.failure.isPresent() && left <= Math.min(MEASUREMENT_SHARE_MAX * budget, timeFor(runs, best)));
    }

    private double confirmationSeconds() {
        return savedSeconds + Math.max(best.expectedSeconds(overhead), best.longestSeconds());
    }

    /** The next chance to begin a confirmation comes only when a further run has ended. */
    private boolean isTimeToConfirm() {
        return confirmationSeconds() <= CONFIRMATION_SHARE_MAX * budget
                && left <= confirmationSeconds() + timeFor(lanes > 1 ? 1 : MEASURED_RUNS_MIN - 2, best);
    }

    /** Returns whether the best scenario has its confirmation, and there is no time for that of another. */
    private boolean isFinal() {
        return isConfirming
                || (savedSeconds > 0 && best.violation.isPresent() && left <= confirmationSeconds() + timeFor(1, best));
    }

    private Optional<Job<R>> confirm() {
        if (best.failure.isEmpty()
                || best.violation.isPresent()
                || best.unjudged() >= UNJUDGED_MAX
                || best.unconfirmed >= UNCONFIRMED_MAX
                || isConfirming
                || left < confirmationSeconds()) {
            return Optional.empty();
        }
        isConfirming = true;
        return Optional.of(alone(best, Purpose.CONFIRMATION));
    }

    private double timeFor(int runs, Trial<R> trial) {
        return runs <= 0 ? 0 : (Math.ceil((double) runs / lanes) + 0.5) * trial.expectedSeconds(overhead);
    }

    /** A run is begun if it is likely to end in time. */
    private boolean fits(Trial<R> trial) {
        double whole = trial.loadSeconds() + overhead;
        return !trial.isRefused
                && trial.unjudged() < UNJUDGED_MAX
                && left
                        >= Math.min(
                                whole,
                                failsFast(trial)
                                        ? 1.25 * Math.max(trial.expectedSeconds(overhead), trial.longestSeconds())
                                        : whole);
    }

    private Optional<Job<R>> search() {
        double bar = best.failure.isPresent() ? best.value() : 0;
        Map<Trial<R>, Double> promise = new LinkedHashMap<>();
        finished = true;
        for (Trial<R> trial : trials.values()) {
            double gain = trial.isRefused ? 0 : gain(trial, trial.playsPerRun(), bar);
            boolean isSettled = trial.everyRun().runs() + trial.running >= MEASURED_RUNS_MAX;
            if (isSettled || gain < GAIN_MIN * (bar > 0 ? bar : 1)) continue;
            finished = false;
            double worth = !shares(trial)
                    ? (fits(trial) ? gain / trial.expectedSeconds(overhead) : 0)
                    : gain(trial, SHARED_PLAYS, bar) / (SHARED_PLAYS * trial.playSeconds() + overhead / 3);
            // Further runs of the best scenario improve nothing, and the measurement has its own time.
            if (trial == best && trial.failure.isPresent()) worth /= 1 + 2 * trial.record.runs();
            if (worth > 0 && (trial.running == 0 || trial.isSuspect)) {
                promise.put(trial, worth / Math.pow(1 + trial.running, 2));
            }
        }
        List<Trial<R>> ranked = promise.keySet().stream()
                .sorted(Comparator.comparing(promise::get).reversed())
                .toList();
        return ranked.stream()
                .map(first -> shares(first) ? shared(first, ranked) : Optional.of(alone(first, Purpose.CANDIDATE)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns the expected gain over the best value, if so many plays are all that the trial gets to show a failure. */
    private double gain(Trial<R> trial, double plays, double bar) {
        double playsOfRun = trial.playsPerRun();
        boolean isDesperate = best.failure.isEmpty() && budget - left >= PATIENCE * budget;
        return trial.rate()
                .expected(hazard -> FailureRate.within(plays, hazard)
                        * ((isDesperate ? ANY_RECURRENCE : 0) + Math.max(0, trial.value(playsOfRun, hazard) - bar)));
    }

    /** A script that shares a cluster needs a second run to count, for which there must be time. */
    private boolean shares(Trial<R> trial) {
        return trial.isScript
                && !hangsAfterLoad
                && !trial.mustRunAlone
                && trial.failure.isEmpty()
                && failsFast(trial)
                && trial.rate().within(trial.playsPerRun()) < LIKELY
                && left > 2 * overhead + SHARED_SECONDS;
    }

    private Optional<Job<R>> shared(Trial<R> first, List<Trial<R>> ranked) {
        Scenario stage = first.scenario.withEpisodes(List.of());
        List<Trial<R>> scripts = new ArrayList<>();
        double seconds = 0;
        for (Trial<R> trial : ranked) {
            if (seconds >= SHARED_SECONDS) break;
            if (!shares(trial)
                    || !trial.scenario.withEpisodes(List.of()).equals(stage)
                    || scripts.stream()
                                    .filter(other -> !other.family().isEmpty()
                                            && other.family().equals(trial.family()))
                                    .count()
                            >= RELATIVES_PER_RUN) {
                continue;
            }
            scripts.add(trial);
            seconds += SHARED_PLAYS * trial.playSeconds();
        }
        if (scripts.size() < 2) return Optional.of(first).filter(this::fits).map(one -> alone(one, Purpose.CANDIDATE));
        int plays = (int) Math.max(SHARED_PLAYS, Math.min(2 * SHARED_PLAYS, SHARED_PLAYS * SHARED_SECONDS / seconds));
        return Optional.of(new Job<>(
                stage.withEpisodes(scripts.stream()
                        .map(script -> script.scenario.episodes().get(0).repeated(plays))
                        .toList()),
                scripts,
                true,
                Purpose.CANDIDATE,
                scripts.size() + " scripts in turn",
                true));
    }

    private Job<R> alone(Trial<R> trial, Purpose purpose) {
        String step = switch (purpose) {
            case MEASUREMENT -> "repeat rate";
            case CONFIRMATION -> "confirmation";
            case CANDIDATE, CONTROL -> trial.step() + (trial.record.runs() + trial.running > 0 ? ", again" : "");
        };
        return new Job<>(trial.whole(), List.of(trial), false, purpose, step, failsFast(trial));
    }

    /** A run that stops at its first violation is quicker, but another violation may come first. */
    private boolean failsFast(Trial<R> trial) {
        return trial.displaced <= trial.record.failed() && displaced < DISPLACED_MAX + 2 * recurred;
    }

    private Optional<Job<R>> measure() {
        int runs = best.everyRun().runs() + best.running;
        Optional<Job<R>> control = faults().stream()
                .filter(fault -> !fault.isProved() && !fault.isRefuted())
                .filter(fault -> runs >= MEASURED_RUNS_MIN
                        && !isControlling
                        && fault.with().failed() > 1
                        && controls < CONTROLS_MAX * best.kinds.size())
                .map(this::control)
                .filter(this::fits)
                .findFirst()
                .map(trial -> alone(trial, Purpose.CONTROL));
        boolean isDue = runs < MEASURED_RUNS_MAX && fits(best);
        // Further failures strengthen the evidence for a fault too, so the controls come last if there is time for
        // both.
        return isDue && (control.isEmpty() || left > timeFor(MEASURED_RUNS_MAX - runs + 2, best))
                ? Optional.of(alone(best, Purpose.MEASUREMENT))
                : control;
    }

    private Trial<R> control(NeededFault fault) {
        FaultKind kind = fault.kind();
        Duration wanted = Duration.ofMillis(Math.round(1_000
                * Math.min(Math.min(CONTROL_SECONDS_MAX, left - 2 * overhead), Trial.seconds(fault.loadToProve()))));
        Scenario without = Variants.without(kind, best.scenario, ObservedFaults.max(best.earliest(), wanted));
        return trial(
                new Variant(best.kinds.size() == 1 ? "no faults" : "without " + kind.text(), without, 0.2, Kinship.CUT),
                best);
    }

    /** Takes the result of a job. */
    void record(Job<R> job, Attempt<R> ended, Duration timeLeft) {
        left = Trial.seconds(timeLeft);
        boolean confirms = job.purpose() == Purpose.CONFIRMATION;
        isConfirming &= !confirms;
        Attempt<R> attempt = confirms ? withoutWait(ended) : ended;
        boolean isViolation = attempt.failure().isPresent() && (confirms || savedSeconds == 0);
        if (isViolation && !job.shared()) job.trials().get(0).violation = attempt.failure();
        if (confirms && !isViolation) job.trials().get(0).unconfirmed++;
        job.trials().forEach(trial -> trial.running--);
        isControlling &= job.purpose() != Purpose.CONTROL;
        if (attempt.stints().isEmpty()) {
            for (Trial<R> trial : job.trials()) {
                trial.mustRunAlone = true;
                trial.isRefused |= !job.shared() && attempt.outcome() == Outcome.REFUSED;
                if (!job.shared() && !trial.isRefused) trial.count(attempt);
            }
            return;
        }
        attempt.failure()
                .filter(any -> job.shared())
                .ifPresent(run -> sharedFailure = Optional.of(new State<>(
                        job.scenario(),
                        isViolation ? run : original,
                        new RepeatRate(1, 1),
                        isViolation,
                        false,
                        List.of())));
        recurred += job.failFast() && attempt.failure().isPresent() ? 1 : 0;
        displaced += job.failFast() && attempt.outcome() == Outcome.DISPLACED ? 1 : 0;
        double load = attempt.stints().stream()
                .mapToDouble(stint -> Trial.seconds(stint.time()))
                .sum();
        overhead += (Math.max(0, Trial.seconds(attempt.took()) - load) - overhead) / Math.min(4, ++judged + 1);
        double suspected =
                attempt.stints().stream().mapToDouble(Stint::suspected).sum();
        for (int index = 0; index < job.trials().size(); index++) {
            Trial<R> trial = job.trials().get(index);
            Stint stint = attempt.stints().get(index);
            boolean isNew = !trial.isSuspect;
            trial.add(
                    stint,
                    attempt.failure().isPresent(),
                    job.shared() ? Math.min(0.9, 0.02 + 0.08 * (suspected - stint.suspected())) : 0);
            if (!job.shared()) trial.count(attempt);
            // Each failure of a storm has other faults before it.
            if (stint.suspected() > 0 && (isNew || !job.shared())) {
                attempt.failure().ifPresent(run -> expand(trial, run));
            }
        }
        guessAgain();
        choose();
    }

    /** The time of a confirmation must not count as that of the runs which stop at the first sign. */
    private Attempt<R> withoutWait(Attempt<R> attempt) {
        Duration usual = Duration.ofMillis(Math.round(1_000 * best.expectedSeconds(overhead)));
        return new Attempt<>(
                attempt.outcome(),
                attempt.failure(),
                attempt.stints(),
                Collections.min(List.of(attempt.took(), usual)));
    }

    /** A trial that has missed makes its relatives less likely, which also spreads the search. */
    private void guessAgain() {
        Map<Set<String>, Long> doubts = trials.values().stream()
                .filter(Trial::isInDoubt)
                .filter(trial -> !trial.family().isEmpty())
                .collect(Collectors.groupingBy(Trial::family, Collectors.counting()));
        trials.values()
                .forEach(trial -> trial.guessAgain(
                        Math.max(0, doubts.getOrDefault(trial.family(), 0L) - (trial.isInDoubt() ? 1 : 0))));
    }

    /** Returns whether a job that is under way only keeps a cluster from the measurement. */
    boolean isInTheWay(Job<R> job, Duration timeLeft) {
        left = Trial.seconds(timeLeft);
        return job.purpose() == Purpose.CANDIDATE
                && job.trials().stream().allMatch(trial -> trial.failure.isEmpty())
                && best.failure.isPresent()
                && best.rate().within(best.playsPerRun()) >= LIKELY
                && left <= Math.min(MEASUREMENT_SHARE_MAX * budget, timeFor(MEASURED_RUNS_MIN + 1, best));
    }

    /** A scenario takes the place of the best one only if there is time to measure it. */
    private void choose() {
        if (isFinal()) return;
        best = trials.values().stream()
                .filter(trial -> trial.failure.isPresent())
                .filter(trial -> best.failure.isEmpty()
                        || trial.everyRun().runs() >= best.everyRun().runs()
                        || left >= timeFor(runsToAdopt(trial) - trial.everyRun().runs() - trial.running, trial))
                .max(Comparator.comparingDouble(Trial::value))
                .orElse(root);
    }

    private int runsToAdopt(Trial<R> rival) {
        return rival.value() > 2 * best.value() ? MEASURED_RUNS_MIN - 1 : MEASURED_RUNS_MIN + 1;
    }

    private List<NeededFault> faults() {
        List<Trial<R>> lineage = best.lineage().toList();
        List<NeededFault> faults = new ArrayList<>();
        for (FaultKind kind : best.failure.isPresent() ? best.kinds : Set.<FaultKind>of()) {
            Set<FaultKind> others = new TreeSet<>(best.kinds);
            others.remove(kind);
            // Any failure without the kind counts, but a miss only if the run had all else that the best one has.
            Stream<Trial<R>> without = trials.values().stream()
                    .filter(trial -> others.containsAll(trial.kinds))
                    .filter(trial -> trial.failure.isPresent()
                            || (trial.kinds.equals(others)
                                    && (others.isEmpty()
                                            ? trial.scenario.duration().compareTo(best.earliest()) >= 0
                                            : trial.isCutOf(lineage))));
            faults.add(NeededFault.of(kind, best, without.toList(), !originalKinds.contains(kind)));
        }
        return faults;
    }

    State<R> state() {
        // A better scenario that has only shown the first sign does not displace one that is confirmed.
        Optional<Trial<R>> confirmed = trials.values().stream()
                .filter(trial -> trial.violation.isPresent())
                .max(Comparator.comparingDouble(Trial::value));
        if (best.violation.isEmpty() && confirmed.isPresent()) {
            Trial<R> trial = confirmed.get();
            return new State<>(trial.whole(), trial.violation.orElseThrow(), trial.everyRun(), true, false, List.of());
        }
        if (best.failure.isEmpty() && sharedFailure.isPresent()) return sharedFailure.get();
        return new State<>(
                best.failure.isPresent() ? best.whole() : root.scenario,
                best.violation.orElse(original),
                best.everyRun(),
                best.violation.isPresent(),
                finished,
                best.violation.isPresent() ? faults() : List.of());
    }
}

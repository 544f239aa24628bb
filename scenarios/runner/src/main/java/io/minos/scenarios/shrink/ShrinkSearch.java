package io.minos.scenarios.shrink;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.shrink.Amplifications.Variant;
import io.minos.scenarios.shrink.ShrinkCandidates.Candidate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * Finds the kinds of fault that a finding needs and a scenario in which it is frequent, and then cuts what else that
 * scenario can spare. The repeat rate comes from further runs, since those that chose the result favour it.
 *
 * @param <R> a failing run
 */
final class ShrinkSearch<R extends ShrinkSearch.Failure> {
    static final int MEASURED_RUNS_MIN = 5;
    static final int MEASURED_RUNS_MAX = 10;
    /** The search keeps this time for itself, and up to half of the rest for the measurement. */
    private static final Duration SEARCH_MIN = Duration.ofMinutes(2);
    /** The first run without faults has one in so many parts of the time. */
    private static final int PARTS_PER_FIRST_RUN = 20;
    private static final Duration CONTROL_MIN = Duration.ofSeconds(5);
    private static final int CONTROLS_MAX = 5;
    /** A scenario is reliable after so many failures, and one more than that for each miss. */
    private static final int FAILURES_MIN = 3;
    /** Up to so many kinds, each is left out in turn before the scenario is known to be reliable. */
    private static final int FEW_KINDS = 3;
    private static final double SUFFICES_MIN = 0.2;
    /** Before any run, a rate is assumed as if so many runs had shown it. */
    private static final double PRIOR_RUNS = 3;
    private static final double PRIOR_RATE = 0.65;

    /** A run that showed the violation. */
    interface Failure {
        Observation observation();

        /** Returns how much longer than its load the run took. */
        Duration overhead();

        /** Returns scenarios that may fail more often than this run's, or with fewer kinds of fault. */
        List<Variant> variants();
    }

    enum Purpose { CANDIDATE, CONTROL, MEASUREMENT }

    /** Another violation has ended a {@code DISPLACED} run, and Minos has failed in an {@code INCONCLUSIVE} one. */
    enum Outcome { RECURRED, MISSED, DISPLACED, INCONCLUSIVE, REFUSED }

    record Attempt<R>(Outcome outcome, Optional<R> failure) {}

    /** The best failing scenario so far; {@code finished} is true once no cut is left to try. */
    record State<R>(Scenario scenario, R failure, RepeatRate rate, boolean repeated, boolean finished,
            List<NeededFault> faults) {}

    /** Performs the runs, and keeps the result. */
    interface Runs<R> {
        Attempt<R> run(Scenario scenario, Purpose purpose, String step, boolean failFast);

        /** Is called after each run. */
        void save(State<R> state);

        /** Returns zero once the search has to stop. */
        Duration timeLeft();
    }

    /** A scenario with its runs so far. */
    private final class Trial {
        final Scenario scenario;
        final String step;
        final Set<FaultKind> kinds;
        double guess;
        RepeatRate record = RepeatRate.NONE;
        int displaced;
        boolean refused;
        /** Its last failing run, or until it has one the run from which it comes. */
        R failure;

        Trial(Scenario scenario, String step, R failure) {
            this.scenario = scenario;
            this.step = step;
            this.failure = failure;
            kinds = FaultSelection.kinds(scenario);
        }

        /** Returns the chance that it can fail at all. The flakier the bug, the less its misses say. */
        double suffices() {
            if (record.failed() > 0) return 1;
            // Kinds that have only missed in other scenarios are likely to miss in this one.
            List<Trial> alike = ran.stream().filter(other -> other != this && other.kinds.equals(kinds)).toList();
            double misses = misses() + (alike.stream().anyMatch(Trial::hasFailed) ? 0 : alike.size() / 2.0);
            double unlucky = guess * Math.pow(1 - usualRate(), misses);
            return unlucky / (unlucky + 1 - guess);
        }

        /** Returns the chance that its next run fails. A few runs say little, so it is near the usual rate at first. */
        double estimate() {
            return hasFailed() ? (record.failed() + PRIOR_RUNS * usualRate()) / (record.runs() + PRIOR_RUNS)
                    : suffices() * usualRate();
        }

        /** Each kind of fault and a long load make a scenario worth less than its rate. */
        double simplicity() {
            return Math.pow(0.85, Math.min(kinds.size(), 2 * FEW_KINDS))
                    / load(scenario).plus(FaultSelection.LOAD).toMillis();
        }

        double worth() {
            return estimate() * simplicity();
        }

        boolean hasFailed() {
            return record.failed() > 0;
        }

        int misses() {
            return record.runs() - record.failed();
        }

        boolean isReliable() {
            return record.failed() >= FAILURES_MIN + (FAILURES_MIN + 1) * misses();
        }

        Duration seen() {
            return failure.observation().seen().filter(any -> scenario.episodes().isEmpty())
                    .filter(seen -> seen.compareTo(scenario.duration()) < 0).orElse(scenario.expectedLoadTime());
        }
    }

    private final Runs<R> runs;
    private final Duration budget;
    private final Map<Scenario, Trial> trials = new LinkedHashMap<>();
    /** The trial of each run so far. */
    private final List<Trial> ran = new ArrayList<>();
    /** The kinds of fault in each run that another violation has ended. */
    private final List<Set<FaultKind>> displacedKinds = new ArrayList<>();
    private Trial best;
    /** The scenario on which the kinds of fault were tested, and the earliest time at which it has failed. */
    private Trial tested;
    private final Map<Scenario, Duration> earliest = new HashMap<>();
    private RepeatRate measured = RepeatRate.NONE;
    private boolean failFast;
    private boolean finished;

    /** @param scenario with a seed */
    ShrinkSearch(Scenario scenario, R failure, Runs<R> runs) {
        this.runs = runs;
        budget = runs.timeLeft();
        failFast = failure.observation().isFirst();
        best = new Trial(scenario, "the same again", failure);
        tested = best;
        best.guess = 0.4;
        trials.put(scenario, best);
    }

    void search() {
        save();
        addVariants(best);
        Observation observed = best.failure.observation();
        boolean precedesFaults = best.scenario.sweep().isZero()
                && observed.injections().stream().allMatch(fault -> fault.at().compareTo(best.seen()) > 0);
        Trial plain = withoutFaults(precedesFaults ? best.seen().multipliedBy(2)
                : Collections.min(List.of(best.seen(), budget.dividedBy(PARTS_PER_FIRST_RUN))));
        plain.guess = precedesFaults ? 0.95 : 0.3;
        // With time for a single run, that run must repeat the violation.
        boolean isSpare = next().map(this::length).orElse(Duration.ZERO).plus(length(plain)).compareTo(budget) <= 0;
        for (Optional<Trial> next = isSpare ? Optional.of(plain) : next(); next.isPresent(); next = next()) {
            Trial trial = next.get();
            if (run(trial, trial == best ? Purpose.CONTROL : Purpose.CANDIDATE)) addVariants(trial);
            best = trials.values().stream().filter(one -> one.hasFailed() && !hasNeedlessKind(one))
                    .max(Comparator.comparingDouble(Trial::worth)).orElse(best);
            tested = best;
            save();
        }
        if (best.hasFailed()) cut();
        else measured = best.record; // These runs have chosen nothing.
        measure();
    }

    private Trial trial(Scenario scenario, String step, Trial parent) {
        return trials.computeIfAbsent(scenario, absent -> new Trial(scenario, step, parent.failure));
    }

    private void addVariants(Trial parent) {
        for (Variant variant : parent.failure.variants()) {
            Trial one = trial(variant.scenario(), variant.step(), parent);
            if (one.record.runs() == 0) one.guess = Math.max(one.guess, variant.chance());
        }
    }

    /** Returns how often those scenarios fail that have failed at all, apart from the runs that showed this. */
    private double usualRate() {
        List<RepeatRate> rates = ran.stream().distinct().filter(Trial::hasFailed).map(one -> one.record).toList();
        return (rates.stream().mapToInt(one -> one.failed() - 1).sum() + PRIOR_RUNS * PRIOR_RATE)
                / (rates.stream().mapToInt(one -> one.runs() - 1).sum() + PRIOR_RUNS);
    }

    private boolean hasNeedlessKind(Trial trial) {
        return ran.stream().anyMatch(other -> other.hasFailed()
                && other.kinds.size() < trial.kinds.size() && trial.kinds.containsAll(other.kinds)
                && (other.kinds.isEmpty() || other.estimate() >= 0.75 * trial.estimate()));
    }

    /** Returns the run without a kind of fault that is still in doubt, or else that of the most promising scenario. */
    private Optional<Trial> next() {
        boolean isSettled = best.isReliable() || best.record.runs() >= MEASURED_RUNS_MAX;
        // The search for a higher rate has its share of the time. After that, only a simpler scenario is of use.
        boolean isLate = best.hasFailed() && budget.minus(runs.timeLeft())
                .compareTo(ObservedFaults.max(SEARCH_MIN, budget.dividedBy(4))) > 0 && best.misses() > 0;
        Optional<Trial> promising = trials.values().stream()
                .filter(one -> one.suffices() >= SUFFICES_MIN && !hasNeedlessKind(one) && fits(one))
                .filter(one -> !(isSettled || isLate) || (best.kinds.containsAll(one.kinds)
                        && one.simplicity() > 1.3 * best.simplicity() && one.record.runs() < CONTROLS_MAX))
                .max(Comparator.comparing((Trial one) -> one == best && one.hasFailed() && one.misses() == 0
                        && one.kinds.size() <= FEW_KINDS).thenComparingDouble(Trial::worth));
        int controls = promising.isEmpty() ? CONTROLS_MAX
                : best.kinds.size() == 1 || best.kinds.size() > FEW_KINDS ? 0 : 1;
        return faults().stream()
                .filter(one -> !one.isProved() && one.without().failed() == 0 && one.without().runs() < controls)
                .sorted(Comparator.comparingInt(one -> one.without().runs())).map(one -> without(one.kind()))
                .filter(one -> promising.isEmpty() || !one.kinds.equals(Set.of(FaultKind.LATENCY)))
                .filter(one -> one.record.runs() < controls && fits(one)).findFirst().or(() -> promising);
    }

    private Trial without(FaultKind kind) {
        Set<FaultKind> others = new TreeSet<>(best.kinds);
        others.remove(kind);
        Trial control = others.isEmpty() ? withoutFaults(fairLoad())
                : trial(FaultSelection.only(others, best.scenario), "without " + kind.text(), best);
        control.guess = Math.max(control.guess, SUFFICES_MIN);
        return control;
    }

    /** A storm leaves the processors to its faults, so the load is heavier without it. */
    private Trial withoutFaults(Duration load) {
        Scenario plain = ScenarioReductions.changed(FaultSelection.only(Set.of(), best.scenario), Map.of("rate",
                Math.max(best.scenario.rate(), best.scenario.hasStorm() ? 2 * ShrinkCandidates.USUAL_RATE : 0)));
        return trial(ShrinkCandidates.lasting(plain, ObservedFaults.max(CONTROL_MIN, load)).get(0), "no faults", best);
    }

    /** A shorter run without a fault might pass only for lack of time. */
    private Duration fairLoad() {
        return earliest.getOrDefault(tested.scenario, Duration.ZERO);
    }

    private List<NeededFault> faults() {
        List<NeededFault> faults = new ArrayList<>();
        for (FaultKind kind : tested.hasFailed() ? best.kinds : Set.<FaultKind>of()) {
            // Any failure without the kind counts, but a miss only if nothing else was changed.
            List<Trial> controls = ran.stream().distinct()
                    .filter(one -> !one.kinds.contains(kind) && tested.kinds.containsAll(one.kinds))
                    .filter(one -> one.hasFailed() || isControl(one)).toList();
            faults.add(new NeededFault(kind, tested.record,
                    new RepeatRate(controls.stream().mapToInt(one -> one.record.failed()).sum(),
                            controls.stream().mapToInt(one -> one.record.runs() - one.displaced).sum()),
                    (int) displacedKinds.stream().filter(kinds -> !kinds.contains(kind)).count()));
        }
        return faults;
    }

    private boolean isControl(Trial trial) {
        if (trial.kinds.size() != tested.kinds.size() - 1) return false;
        return trial.kinds.isEmpty() ? load(trial.scenario).compareTo(fairLoad()) >= 0
                : trial.scenario.equals(FaultSelection.only(trial.kinds, tested.scenario));
    }

    /** Tries each cut once, the most promising first. A cut stays if it fails twice about as readily as before. */
    private void cut() {
        Set<Set<String>> tried = new HashSet<>();
        List<Set<String>> flags = GuaranteeBounds.optionalFlags(best.scenario);
        int missesMax = best.isReliable() ? 0 : 2;
        while (true) {
            Optional<Candidate> next = ShrinkCandidates.of(best.scenario, best.failure.observation(), flags).stream()
                    .filter(one -> !tried.contains(change(best.scenario, one.scenario())))
                    .max(Comparator.comparingDouble(one -> one.chance() * one.gain()));
            finished = next.isEmpty();
            if (finished) return;
            tried.add(change(best.scenario, next.get().scenario()));
            var cut = new Trial(next.get().scenario(), next.get().step(), best.failure);
            int late = 0;
            while (cut.record.failed() < 2 && cut.misses() + late <= missesMax && !cut.refused) {
                if (!fits(cut)) return;
                // A storm that fails only near its end would often pass.
                if (run(cut, Purpose.CANDIDATE) && cut.scenario.hasStorm()
                        && cut.seen().multipliedBy(2).compareTo(cut.scenario.duration()) > 0) {
                    late++;
                }
                if (cut.record.failed() == 2 && late <= missesMax) best = cut;
                save();
            }
        }
    }

    /** Returns whether the violation recurred. */
    private boolean run(Trial trial, Purpose purpose) {
        boolean endsEarly = failFast && purpose != Purpose.MEASUREMENT;
        Attempt<R> attempt = runs.run(trial.scenario, purpose, purpose == Purpose.MEASUREMENT ? "repeat rate"
                : trial.step, endsEarly);
        trial.refused = attempt.outcome() == Outcome.REFUSED
                || (attempt.outcome() == Outcome.INCONCLUSIVE && purpose == Purpose.CANDIDATE);
        if (attempt.outcome() == Outcome.DISPLACED) displacedKinds.add(trial.kinds);
        if (attempt.outcome() == Outcome.DISPLACED && endsEarly && !trial.scenario.hasStorm()) {
            failFast = false;
            return fits(trial) && run(trial, purpose);
        } else if (!trial.refused && attempt.outcome() != Outcome.INCONCLUSIVE) {
            trial.record = trial.record.and(attempt.failure().isPresent());
            ran.add(trial);
            if (attempt.outcome() == Outcome.DISPLACED) trial.displaced++;
            if (purpose == Purpose.MEASUREMENT) measured = measured.and(attempt.failure().isPresent());
        }
        attempt.failure().ifPresent(failure -> {
            trial.failure = failure;
            earliest.merge(trial.scenario, trial.seen(), BinaryOperator.minBy(Comparator.naturalOrder()));
        });
        return attempt.failure().isPresent();
    }

    private void measure() {
        save();
        while (measured.runs() < MEASURED_RUNS_MAX && !best.refused && length(best).compareTo(runs.timeLeft()) <= 0) {
            run(best, Purpose.MEASUREMENT);
            if (best != tested && tested.isReliable() && measured.runs() - measured.failed() > 1
                    && length(tested).multipliedBy(MEASURED_RUNS_MIN).compareTo(runs.timeLeft()) <= 0) {
                best = tested; // The cuts have made the violation rarer.
                measured = RepeatRate.NONE;
            }
            save();
        }
    }

    private static Duration load(Scenario scenario) {
        return scenario.expectedLoadTime().plus(scenario.sweepAt().isPresent() ? Duration.ZERO : scenario.sweep());
    }

    private Duration length(Trial trial) {
        return load(trial.scenario).plus(trial.failure.overhead());
    }

    /** Once the violation has recurred, some time is kept for its repeat rate. */
    private boolean fits(Trial trial) {
        Duration reserve = best.record.failed() == 0 ? Duration.ZERO : Collections.min(
                List.of(ObservedFaults.max(length(best), length(trial)).multipliedBy(MEASURED_RUNS_MIN),
                        ObservedFaults.max(length(best), budget.minus(SEARCH_MIN).dividedBy(2))));
        return !trial.refused && length(trial).plus(reserve).compareTo(runs.timeLeft()) <= 0;
    }

    private void save() {
        runs.save(new State<>(best.scenario, best.failure, measured, best.hasFailed(), finished, faults()));
    }

    /** Returns the parts that only one of two scenarios has, so that a cut is not tried afresh after each other one. */
    private static Set<String> change(Scenario before, Scenario after) {
        Set<String> parts = new HashSet<>();
        for (Record each : List.of(before, before.cluster(), after, after.cluster())) {
            Components.of(each).forEach((name, value) -> (value instanceof Map<?, ?> map ? map.entrySet()
                    : value instanceof List<?> list ? list : List.of(value)).forEach(part -> {
                        if (!name.equals("cluster") && !parts.add(name + part)) parts.remove(name + part);
                    }));
        }
        return parts;
    }
}

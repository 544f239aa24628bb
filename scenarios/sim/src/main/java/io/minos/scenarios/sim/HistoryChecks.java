package io.minos.scenarios.sim;

import io.minos.checker.check.Check;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.logs.InnerPromises;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The checks of real runs over a simulation's history, one after the other. What they may spend is counted in steps, so that a
 * verdict is the same on every machine.
 */
final class HistoryChecks {
    private static final long STEPS_MAX = 20_000_000;
    private static final long WORDS_MAX = 8L << 20;
    private static final Judge JUDGE = new Judge(Runnable::run, Duration.ZERO, WORDS_MAX).countingSteps(STEPS_MAX);

    /** @param doubts of the checks that could not decide, a line each */
    record Ruling(Optional<Violation> violation, List<String> doubts) {}

    private HistoryChecks() {}

    /**
     * @param names of the checks wanted; empty: all
     * @param driftMax of the members' clocks, see {@link io.minos.node.sim.WorldOptions.Clocks}
     */
    static Ruling judge(List<Event> events, List<String> names, double driftMax) {
        History history = History.of(events);
        List<String> doubts = new ArrayList<>();
        List<Check> checks = new ArrayList<>();
        for (Check check : CheckSelection.forSimulation(history, names, driftMax).checks()) {
            if (check.concerns(history)) {
                checks.add(check);
            } else if (!check.name().equals(InnerPromises.NAME)) { // The simulator has checked its invariants, step by step.
                doubts.add(check.name() + ": the scenario names this check, but its history has nothing for it");
            }
        }
        Optional<Violation> violation = Optional.empty();
        for (CheckResult result : JUDGE.upToViolation(history, new CheckSelection(checks, List.of()))) {
            if (result.verdict() == Verdict.INVALID && violation.isEmpty()) {
                violation = Optional.of(new Violation(result.check(), detail(result)));
            } else if (result.verdict() == Verdict.UNKNOWN) {
                doubts.add(result.check() + ": " + result.reason());
            }
        }
        return new Ruling(violation, doubts);
    }

    private static String detail(CheckResult result) {
        Anomaly first = result.anomalies().get(0);
        return first.kind() + ": " + first.summary();
    }
}

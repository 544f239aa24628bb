package io.minos.scenarios.hunt;

import io.minos.checker.history.HistoryReader;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.scenarios.hunt.draw.Condition;
import io.minos.scenarios.hunt.draw.MetPairs;
import io.minos.scenarios.hunt.draw.PlannedPairs;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The pairs of conditions of one run.
 *
 * @param met those that held at the same time; none without a verdict
 * @param inVain those that its scenario planned, and that did not meet
 */
record RunPairs(List<String> met, List<String> inVain) {
    static final RunPairs NONE = new RunPairs(List.of(), List.of());

    RunPairs {
        met = List.copyOf(met);
        inVain = List.copyOf(inVain);
    }

    static RunPairs of(Path run, Scenario scenario, Optional<Judgement> judgement, List<Condition> possible) {
        boolean isDecided =
                judgement.filter(judged -> judged.verdict() != Verdict.UNKNOWN).isPresent();
        Set<String> met = isDecided && !possible.isEmpty() ? met(run, possible) : Set.of();
        Set<String> inVain = new TreeSet<>(PlannedPairs.of(scenario, possible));
        inVain.removeAll(met);
        return new RunPairs(List.copyOf(met), List.copyOf(inVain));
    }

    private static Set<String> met(Path run, List<Condition> possible) {
        Path history = run.resolve(Reports.HISTORY);
        try {
            return Files.exists(history)
                    ? MetPairs.of(HistoryReader.read(history), RunLogs.in(run), possible)
                    : Set.of();
        } catch (IOException | RuntimeException unreadable) {
            return Set.of(); // The run's verdict stands, and its pairs are only tried again.
        }
    }
}

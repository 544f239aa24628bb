package io.minos.scenarios.runner;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Checks;
import io.minos.checker.check.FaultsEffective;
import io.minos.checker.check.NodeLogs;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.SkippedCheck;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Chooses the checks for a recorded run from its history alone, so that {@code run} and {@code recheck} agree. */
final class RunChecks {
    static final String CHECKS = "checks";
    static final String NOT_JUDGED = "notJudged";
    static final String PLANNED_FAULTS = "plannedFaults";

    private RunChecks() {}

    /** Runs the checks that the scenario names, or else all that the history concerns. */
    static Judgement judge(Judge judge, History history, Map<String, Supplier<Stream<String>>> logs, List<String> missingLogs) {
        if (neverStarted(history)) {
            return judge.judge(history, List.of(new FailedStart(new NodeLogs(logs))));
        }
        Set<String> names = new LinkedHashSet<>();
        List<SkippedCheck> skipped = new ArrayList<>();
        history.run().path(CHECKS).forEach(name -> names.add(name.asText()));
        if (names.isEmpty()) {
            Checks.concerning(history, logs).forEach(check -> names.add(check.name()));
            if (!missingLogs.isEmpty()) {
                names.add(SeenLogs.NAME);
            }
            for (JsonNode check : history.run().path(NOT_JUDGED)) {
                if (names.remove(check.asText())) {
                    skipped.add(new SkippedCheck(check.asText(), "this store or cluster does not provide what the check needs"));
                }
            }
        } else {
            names.addAll(Checks.withImplied(names, history));
        }
        if (!history.run().path(PLANNED_FAULTS).isEmpty()) {
            names.add(new FaultsEffective().name()); // a nemesis that did nothing must not pass
        }
        List<Check> checks = Checks.named(List.copyOf(names), logs).stream()
                .map(check -> missingLogs.isEmpty() || !check.name().equals(SeenLogs.NAME) ? check : new SeenLogs(check, missingLogs))
                .toList();
        return judge.judge(history, checks, logs, skipped);
    }

    private static boolean neverStarted(History history) {
        List<Event> phases = history.notes(F.PHASE);
        JsonNode only = phases.size() == 1 ? phases.get(0).value() : null;
        return only != null && only.path("name").asText().equals("setup") && history.notes(F.BROKEN_PROMISE).isEmpty();
    }
}

package io.minos.reports.finding;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Crash;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.NodeExcerpt;
import io.minos.checker.verdict.Prelude;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds the judgement of a run with one kill, at 10 s, and with chosen anomalies. */
final class Violating {

    private static final long SECOND = 1_000_000_000L;

    private final Map<String, List<Anomaly>> anomalies = new LinkedHashMap<>();
    private final List<CheckResult> others = new ArrayList<>();

    Violating at(int second, String... kinds) {
        Stream.of(kinds).forEach(kind -> add(second, kind, kind + " at " + second, null));
        return this;
    }

    Violating saying(String kind, String summary) {
        return add(20, kind, summary, null);
    }

    Violating like(String bug, int second, String kind) {
        return add(second, kind, "like " + bug, new KnownBug(bug, "it goes wrong", List.of(), ""));
    }

    Violating crashing(String node, String message, String file) {
        anomalies
                .computeIfAbsent("node-logs", check -> new ArrayList<>())
                .add(new Anomaly("panic", node + " logged: " + message, null, List.of(), List.of())
                        .showing(new NodeExcerpt(node, message, List.of(message)), new Crash(message, "", file)));
        return this;
    }

    Violating undecided() {
        others.add(new CheckResult("evidence", "", Verdict.UNKNOWN, "too few reads", List.of(), 0, Map.of(), 0));
        return this;
    }

    private Violating add(int second, String kind, String summary, KnownBug bug) {
        String[] parts = kind.split("/", 2);
        anomalies
                .computeIfAbsent(parts[0], check -> new ArrayList<>())
                .add(new Anomaly(parts[1], summary, null, List.of(), List.of())
                        .after(new Prelude(second * SECOND, List.of()))
                        .like(bug));
        return this;
    }

    Judgement on(String store) {
        List<CheckResult> checks = new ArrayList<>(others);
        anomalies.forEach((check, found) -> checks.add(
                new CheckResult(check, "", Verdict.INVALID, found.get(0).summary(), found, found.size(), Map.of(), 0)));
        var kill = new Judgement.FaultRecord(
                "f1", "kill", List.of("n1"), Map.of(), 10 * SECOND, 11 * SECOND, true, List.of());
        return new Judgement(
                1,
                Verdict.INVALID,
                "violated",
                Map.of("target", store),
                checks,
                List.of(kill),
                new Judgement.Availability(List.of(), List.of(), List.of()),
                new Judgement.Counts(1, 1, 0, 0, Map.of()));
    }

    Judgement run() {
        return on("toy");
    }

    List<String> ids() {
        return RunFindings.of(run()).stream().map(RunFinding::id).toList();
    }
}

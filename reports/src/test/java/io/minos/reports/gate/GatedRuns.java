package io.minos.reports.gate;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.Counts;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Judgement.LeaderChange;
import io.minos.checker.verdict.Judgement.Recovery;
import io.minos.checker.verdict.Judgement.Window;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.Performance;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.verdict.Violations;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs as a gate is given them. */
final class GatedRuns {
    static final Fingerprint STALE = Fingerprint.of("watch/watch/back-in-time");
    static final Fingerprint PANIC = Fingerprint.of("node-logs/none/panic");

    private GatedRuns() {}

    /** A run of {@code smoke} on etcd 3.5.36 that held two promises under one fault, in 100 operations; the fault cost 2 s. */
    static RecordedRun clean(String name) {
        return run(
                name,
                "smoke",
                "3.5.36",
                Verdict.VALID,
                List.of(check("watch", Verdict.VALID), check("set", Verdict.VALID)),
                5);
    }

    static RecordedRun unknown(String name) {
        return run(
                name,
                "smoke",
                "3.5.36",
                Verdict.UNKNOWN,
                List.of(check("watch", Verdict.UNKNOWN), check("set", Verdict.VALID)),
                5);
    }

    /** With one violation of {@link #STALE}. */
    static RecordedRun stale(String name, CheckResult... others) {
        Anomaly anomaly = new Anomaly("unordered", "The watch went <back> | in time.", "k", List.of(), List.of());
        var watch = new CheckResult(
                "watch",
                "In order.",
                Verdict.INVALID,
                "out of order",
                List.of(anomaly),
                3,
                List.of(new Violations(STALE, 3, 0)),
                Map.of(),
                1);
        return run(
                name,
                "smoke",
                "3.5.36",
                Verdict.INVALID,
                IntStream.rangeClosed(0, others.length)
                        .mapToObj(i -> i == 0 ? watch : others[i - 1])
                        .toList(),
                5);
    }

    /** With so many violations of {@link #PANIC}, of which the result lists these. */
    static RecordedRun panicked(String name, int count, String... summaries) {
        List<Anomaly> listed = List.of(summaries).stream()
                .map(summary -> new Anomaly("panic", summary, null, List.of(), List.of()))
                .toList();
        var logs = new CheckResult(
                "node-logs",
                "No panics.",
                Verdict.INVALID,
                summaries[0],
                listed,
                count,
                List.of(new Violations(PANIC, count, 0)),
                Map.of(),
                1);
        return run(name, "smoke", "3.5.36", Verdict.INVALID, List.of(logs), 5);
    }

    /** As {@link #clean}, with this median latency of 200 writes. */
    static RecordedRun writing(String name, long p50Millis) {
        return run(name, "smoke", "3.5.36", Verdict.VALID, List.of(check("watch", Verdict.VALID)), p50Millis);
    }

    static CheckResult check(String name, Verdict verdict) {
        return new CheckResult(name, "A promise.", verdict, "its reason", List.of(), 0, Map.of(), 1);
    }

    static RecordedRun run(
            String name, String scenario, String version, Verdict verdict, List<CheckResult> checks, long p50Millis) {
        long second = 1_000_000_000;
        var availability = new Availability(
                List.of(new Window(second, 3 * second)),
                List.of(new Recovery("f1", 1500L, 2000L, null)),
                List.of(new LeaderChange(0, "n1", 1), new LeaderChange(second, "n2", 2)));
        var fault = new FaultRecord("f1", "kill", List.of("n1"), Map.of(), second, 2 * second, true, List.of("gone"));
        var writes =
                new Performance("write", 200, 200, 0, 0, 50, p50Millis * 1_000_000, 4 * p50Millis * 1_000_000, second);
        return new RecordedRun(
                Path.of(name),
                new Judgement(
                        1,
                        verdict,
                        "a reason",
                        Map.of("scenario", scenario, "target", "etcd", "targetVersion", version),
                        checks,
                        List.of(fault),
                        availability,
                        new Counts(100, 90, 10, 0, Map.of()),
                        List.of(writes)));
    }

    static RecordedRuns runs(RecordedRun... runs) {
        return new RecordedRuns(List.of(runs), List.of(), 0);
    }

    /** Returns a policy that demands nothing of its own. */
    static Policy policy(String name) {
        return policy(name, Map.of(), Map.of(), Map.of(), Map.of(), 0, Map.of(), null, null, List.of());
    }

    /** Returns a policy that counts runs of any age, and demands no coverage, hunt, proof or assertion. */
    static Policy policy(
            String name,
            Map<String, Integer> scenarios,
            Map<String, Integer> targets,
            Map<String, Integer> checks,
            Map<Amount, Long> least,
            int unknown,
            Map<Measure, Duration> limits,
            Policy.@Nullable Performance performance,
            Policy.@Nullable Bugs bugs,
            List<Policy.Waiver> waivers) {
        return new Policy(
                name,
                scenarios,
                targets,
                checks,
                least,
                unknown,
                limits,
                performance,
                bugs,
                waivers,
                Policy.RunLimits.NONE,
                List.of(),
                HuntDemand.NONE,
                List.of(),
                true,
                List.of());
    }

    /** Returns the evidence of runs alone: without campaigns, and with every scenario known by its name. */
    static Evidence evidence(RecordedRuns runs, RecordedRun... baseline) {
        return new Evidence(runs, List.of(), List.of(baseline), Map.of());
    }
}

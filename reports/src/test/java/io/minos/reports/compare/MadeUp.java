package io.minos.reports.compare;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Performance;
import io.minos.checker.verdict.ServiceLevels;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.verdict.Violations;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Runs whose truth is known. */
final class MadeUp {
    static final String WATCH = "watch/watch/back-in-time";

    private static final long MILLI = 1_000_000;

    private MadeUp() {}

    static RecordedRuns runs(RecordedRun... runs) {
        return new RecordedRuns(List.of(runs), List.of(), 0);
    }

    static RecordedRun run(String store, int seed, String... fingerprints) {
        return run(store, seed, 5 * MILLI, 1500, Map.of(), fingerprints);
    }

    /** With the facts given in place of the usual ones. */
    static RecordedRun run(String store, int seed, Map<String, Object> facts, String... fingerprints) {
        return run(store, seed, 5 * MILLI, 1500, facts, fingerprints);
    }

    static RecordedRun with(RecordedRun run, Verdict verdict) {
        Judgement was = run.judgement();
        return new RecordedRun(
                run.directory(),
                new Judgement(
                        was.formatVersion(),
                        verdict,
                        was.reason(),
                        was.run(),
                        was.checks(),
                        was.faults(),
                        was.availability(),
                        was.counts(),
                        was.performance()));
    }

    /** The same seeds on a store that is {@code slower} times as slow, on a machine where each run has some luck of its own. */
    static RecordedRuns noisy(String store, int pairs, double slower, double noise, RandomGenerator random) {
        List<RecordedRun> runs = new ArrayList<>();
        for (int seed = 1; seed <= pairs; seed++) {
            double luck = Math.exp(noise * random.nextGaussian());
            runs.add(run(
                    store,
                    seed,
                    Math.round(5 * MILLI * slower * luck),
                    1500 + Math.round(300 * random.nextGaussian()),
                    Map.of()));
        }
        return new RecordedRuns(runs, List.of(), 0);
    }

    private static RecordedRun run(
            String store, int seed, long p50, long outageMillis, Map<String, Object> more, String... fingerprints) {
        Map<String, Object> facts = new LinkedHashMap<>(Map.of(
                "scenario",
                "smoke",
                "target",
                store,
                "seed",
                seed,
                "durationMillis",
                15_000,
                "started",
                "2026-12-01T00:00:00Z"));
        facts.putAll(more);
        List<CheckResult> checks = new ArrayList<>();
        for (String each : fingerprints) {
            Fingerprint fingerprint = Fingerprint.of(each);
            checks.add(new CheckResult(
                    fingerprint.promise(),
                    "",
                    Verdict.INVALID,
                    "broken",
                    List.of(new Anomaly(fingerprint.what(), "an event came twice", "r/1", List.of(), List.of())),
                    1,
                    List.of(new Violations(fingerprint, 1, 0)),
                    Map.of(),
                    1));
        }
        List<Judgement.Window> outages = List.of(new Judgement.Window(0, outageMillis * MILLI));
        var away = new Judgement.Availability(
                outages,
                List.of(new Judgement.Recovery("f1", null, outageMillis, null)),
                List.of(),
                new ServiceLevels(Map.of(), outages, null, null, null, null, List.of(), null, null));
        List<Performance> speed = List.of(
                new Performance("read", 900, 800, 0, 100, 5e9 / p50, p50, 9 * p50, 99 * p50),
                new Performance("write", 90, 80, 0, 10, 5e8 / p50, 2 * p50, 9 * p50, 99 * p50));
        return new RecordedRun(
                Path.of("runs", store, String.valueOf(seed)),
                new Judgement(
                        Judgement.FORMAT_VERSION,
                        checks.isEmpty() ? Verdict.VALID : Verdict.INVALID,
                        "made up",
                        facts,
                        checks,
                        List.of(),
                        away,
                        new Judgement.Counts(990, 880, 0, 110, Map.of()),
                        speed));
    }
}

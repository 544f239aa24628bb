package io.minos.scenarios.gate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.minos.checker.certificate.StoredCertificate;
import io.minos.checker.finding.Certification;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.reports.text.RunBacking;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.os.PrunedHistory;
import io.minos.scenarios.run.Run;
import io.minos.scenarios.run.maelstrom.MaelstromHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;

/**
 * Holds each run's result against its history before a gate counts it. A pass with a certificate is verified again. Any
 * other run is judged again, and each check counts with the graver of its two verdicts. No file is changed.
 */
final class Reverification {
    private static final Duration TIME_PER_CHECK = Duration.ofSeconds(60);

    private final Judgement stored;
    private final boolean isPruned;
    private final Map<String, CheckResult> checks = new LinkedHashMap<>();
    private RunBacking backing = RunBacking.CERTIFICATE;

    private Reverification(RecordedRun run) {
        stored = run.judgement();
        isPruned = PrunedHistory.isMarked(run.directory(), stored);
        stored.checks().forEach(check -> checks.put(check.check(), check));
    }

    static RecordedRuns of(RecordedRuns found) {
        return new RecordedRuns(
                found.runs().stream().map(Reverification::of).toList(),
                found.unusable(),
                found.copies(),
                found.copied());
    }

    private static RecordedRun of(RecordedRun run) {
        var reverification = new Reverification(run);
        List<Path> parts = parts(run);
        parts.forEach(part -> reverification.verify(part, parts.size() == 1));
        return new RecordedRun(run.directory(), reverification.judgement());
    }

    /** Judges a directory that has no usable result, and returns its run if that is INVALID. */
    static Optional<RecordedRun> violationIn(Path directory) {
        try {
            return Optional.of(judge(directory))
                    .filter(judgement -> judgement.verdict() == Verdict.INVALID)
                    .map(judgement -> new RecordedRun(directory, judgement));
        } catch (HarnessFailure | IOException noHistory) {
            return Optional.empty();
        }
    }

    private static Judgement judge(Path directory) throws IOException {
        return Run.judge(
                directory,
                Reports.history(directory),
                RunLogs.in(directory),
                new Judge(ForkJoinPool.commonPool(), TIME_PER_CHECK).growing());
    }

    /** Returns the segments of a long run that its result counts, or else the run itself. */
    private static List<Path> parts(RecordedRun run) {
        if (!LongRunReports.isLongRun(run.directory())) return List.of(run.directory());
        int segments = run.judgement().checks().stream()
                .map(check -> check.facts().get(SegmentEnd.SEGMENTS))
                .mapToInt(count -> count instanceof Number number ? number.intValue() : 1)
                .max()
                .orElse(1);
        return IntStream.rangeClosed(1, Math.min(segments, LongRunReports.SEGMENTS_MAX))
                .mapToObj(number -> LongRunReports.segment(run.directory(), number))
                .toList();
    }

    private void verify(Path directory, boolean isWholeRun) {
        Path history = Reports.history(directory);
        if (!Files.isRegularFile(history)) {
            backing = isPruned ? RunBacking.PRUNED : RunBacking.RESULT_ALONE;
            return;
        }
        try {
            JsonNode header = HistoryReader.run(history).orElse(MissingNode.getInstance());
            requireSameRun(header, isWholeRun);
            if (header.has(Recording.RECORDED_AS) && !MaelstromHistory.isDescribedBy(header)) {
                backing = RunBacking.IMPORTED;
                return;
            }
            if (stored.verdict() != Verdict.INVALID && StoredCertificate.provesAllOf(history, directory)) return;
            if (backing == RunBacking.CERTIFICATE) backing = RunBacking.HISTORY;
            judge(directory).checks().forEach(check -> take(check, isWholeRun));
        } catch (HarnessFailure | IOException e) {
            checks.put(
                    Certification.NAME,
                    new CheckResult(
                            Certification.NAME,
                            "",
                            Verdict.UNKNOWN,
                            String.valueOf(e.getMessage()),
                            List.of(),
                            0,
                            Map.of(),
                            0));
        }
    }

    /** Each segment of a long run has a seed and a start of its own. */
    private void requireSameRun(JsonNode header, boolean isWholeRun) {
        for (String field : isWholeRun ? List.of("scenarioSha256", "seed", "started") : List.of("scenarioSha256")) {
            if (!header.path(field).asText().equals(String.valueOf(stored.run().getOrDefault(field, "")))) {
                throw new HarnessFailure("its result and its history are of different runs, because they differ in "
                        + field + "; recheck the run");
            }
        }
    }

    /** The gate does not have the programs of a user's own workloads, so it cannot repeat their checks. */
    private void take(CheckResult again, boolean isWholeRun) {
        if (again.verdict() == Verdict.UNKNOWN && again.check().startsWith(PlannedWorkloads.CHECK_PREFIX)) return;
        checks.merge(again.check(), again, (before, same) -> {
            int gravity = again.verdict().compareTo(before.verdict());
            return gravity > 0 || (gravity == 0 && isWholeRun) ? again : before;
        });
    }

    private Judgement judgement() {
        List<CheckResult> all = new ArrayList<>(checks.values());
        Verdict verdict = all.stream().map(CheckResult::verdict).reduce(stored.verdict(), Verdict::and);
        String reason = verdict == stored.verdict()
                ? stored.reason()
                : all.stream()
                        .filter(check -> check.verdict() == verdict)
                        .map(check -> check.check() + ": " + check.reason())
                        .findFirst()
                        .orElseThrow();
        Map<String, Object> facts = new LinkedHashMap<>(stored.run());
        facts.put(RunBacking.FACT, backing);
        return new Judgement(
                stored.formatVersion(),
                verdict,
                reason,
                facts,
                all,
                stored.faults(),
                stored.availability(),
                stored.counts(),
                stored.performance(),
                stored.experiment(),
                stored.skipped(),
                stored.coverage());
    }
}

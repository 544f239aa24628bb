package io.minos.scenarios.bench.detection;

import io.minos.checker.finding.known.Circumstances;
import io.minos.checker.finding.known.KnownBugs;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Exhibit;
import io.minos.reports.Reports;
import io.minos.reports.runs.Violation;
import io.minos.scenarios.logs.RunLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What one run of a hunt showed.
 *
 * @param directory relative to the benchmark's
 * @param atMillis how long its subject had been hunted when the result appeared
 * @param unexplained the fingerprints of its violations, without those that look like a known bug of the release
 * @param symptoms for each published bug whose symptom it shows, the first check that shows it. The release's version
 *     is not considered, or a control would be clean by definition.
 */
record ObservedRun(
        String directory, long atMillis, Verdict verdict, List<Fingerprint> unexplained, Map<String, String> symptoms) {
    ObservedRun {
        unexplained = List.copyOf(unexplained);
        symptoms = new TreeMap<>(symptoms);
    }

    /**
     * Reads a run that has just ended, with the names that its own judgement gives.
     *
     * @throws HarnessFailure the run's result is damaged
     */
    static ObservedRun read(Path root, String directory, long atMillis, DetectionSubject subject) {
        return read(root, directory, atMillis, subject, false);
    }

    /** Returns the same run by today's knowledge of bugs, if its files are still there. */
    ObservedRun recognisedAgain(Path root, DetectionSubject subject) {
        if (verdict != Verdict.INVALID
                || subject.kind() != DetectionSubject.Kind.RELEASE
                || !Files.exists(root.resolve(directory).resolve(Reports.HISTORY))) {
            return this;
        }
        try {
            return read(root, directory, atMillis, subject, true);
        } catch (HarnessFailure damaged) {
            return this;
        }
    }

    private static ObservedRun read(
            Path root, String directory, long atMillis, DetectionSubject subject, boolean renames) {
        Judgement judgement = JudgementFile.read(root.resolve(directory).resolve(Reports.RESULT));
        List<Fingerprint> violations =
                Violation.of(judgement).stream().map(Violation::fingerprint).toList();
        if (violations.isEmpty() || subject.kind() != DetectionSubject.Kind.RELEASE) {
            return new ObservedRun(directory, atMillis, judgement.verdict(), violations, Map.of());
        }
        List<CheckResult> violated = judgement.checks().stream()
                .filter(check -> check.verdict() == Verdict.INVALID)
                .toList();
        Circumstances circumstances = circumstances(root.resolve(directory));
        KnownBugs known = subject.knownBugs();
        List<CheckResult> named = renames ? known.namedIn(violated, circumstances) : violated;
        Map<String, String> symptoms = new TreeMap<>();
        for (String bug : KnownBugs.namesOf(subject.name())) {
            (known.names().contains(bug) ? named : known.suspecting(bug).namedIn(violated, circumstances))
                    .stream()
                            .filter(check -> shows(check, bug))
                            .findFirst()
                            .ifPresent(check -> symptoms.put(bug, check.check()));
        }
        List<Fingerprint> explained = named.stream()
                .flatMap(check -> Exhibit.of(check).stream())
                .filter(ObservedRun::isExplained)
                .map(Exhibit::fingerprint)
                .toList();
        return new ObservedRun(
                directory,
                atMillis,
                judgement.verdict(),
                violations.stream()
                        .filter(fingerprint -> !explained.contains(fingerprint))
                        .toList(),
                symptoms);
    }

    /** A hunt deletes the history and the logs of a run whose violations it has seen often, perhaps at this moment. */
    private static Circumstances circumstances(Path run) {
        Map<String, Supplier<Stream<String>>> logs;
        try {
            logs = RunLogs.in(run);
        } catch (IOException | UncheckedIOException deleted) {
            logs = Map.of();
        }
        return new Circumstances(
                () -> {
                    try {
                        return HistoryReader.read(run.resolve(Reports.HISTORY));
                    } catch (HarnessFailure deleted) {
                        return History.of(List.of());
                    }
                },
                logs);
    }

    /** All panics share one fingerprint, for example, so a known one must not stand for the others. */
    private static boolean isExplained(Exhibit exhibit) {
        Anomaly example = exhibit.anomaly();
        return exhibit.check().anomalies().stream()
                .filter(other -> other.kind().equals(example.kind()) && Objects.equals(other.shape(), example.shape()))
                .allMatch(other -> other.looksLike() != null);
    }

    private static boolean shows(CheckResult check, String bug) {
        return check.anomalies().stream()
                .anyMatch(anomaly -> anomaly.looksLike() != null
                        && anomaly.looksLike().name().equals(bug));
    }
}

package io.minos.reports;

import io.minos.checker.history.Event;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.format.output.Artifacts;
import io.minos.reports.timeline.TimelineData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the reports of one run into its directory, which holds {@value #HISTORY}. What is written depends on that file, the
 * directory's name and the judgement alone, so that writing twice gives the same bytes. Not safe for two threads at once on one
 * directory.
 */
public final class Reports {
    public static final String HISTORY = "history.jsonl";
    public static final String RESULT = "result.json";
    public static final String SUMMARY = "summary.md";
    public static final String JUNIT = "junit.xml";
    public static final String HTML = "report.html";
    public static final String TIMELINE = "timeline.html";

    private Reports() {}

    /** Returns the history of a run directory: {@value #HISTORY}, or its compressed form if only that is there. */
    public static Path history(Path runDirectory) {
        Path plain = runDirectory.resolve(HISTORY);
        Path packed = runDirectory.resolve(HISTORY + ".gz");
        return java.nio.file.Files.exists(plain) || !java.nio.file.Files.exists(packed) ? plain : packed;
    }

    /** Where each report was written. */
    public record Files(Path result, Path summary, Path junit, Path html) {}

    /**
     * Writes all four reports and the timeline, each whole or not at all, in place of older ones. The judgement is always reported whole; a
     * history that is missing, or cannot be read to its end, is drawn as far as it goes, and the report says so.
     *
     * @throws IOException when a report cannot be written
     */
    public static Files write(Path runDirectory, Judgement judgement) throws IOException {
        return write(runDirectory, judgement, Map.of());
    }

    /**
     * The same, with what the nodes said meanwhile.
     *
     * @param logs the nodes' logs, line by line, by node; a stream is closed after use
     */
    public static Files write(Path runDirectory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs) throws IOException {
        return write(runDirectory, judgement, logs, List.of());
    }

    /** Does the same in less time, given the events that the caller has read from the directory's history. */
    public static Files write(Path runDirectory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs,
            List<Event> events) throws IOException {
        return write(runDirectory, judgement, logs, events, null, TimelineData.Capacity.BROWSER);
    }

    /** The same for a history in another tool's terms. */
    public static Files write(Path runDirectory, Judgement judgement, ForeignHistory foreign) throws IOException {
        return write(runDirectory, judgement, Map.of(), List.of(), foreign, TimelineData.Capacity.BROWSER);
    }

    static Files write(Path runDirectory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs, List<Event> events,
            @Nullable ForeignHistory foreign, TimelineData.Capacity capacity) throws IOException {
        Files files = new Files(runDirectory.resolve(RESULT), runDirectory.resolve(SUMMARY), runDirectory.resolve(JUNIT), runDirectory.resolve(HTML));
        replace(files.result(), JudgementFile.toJson(judgement));
        replace(files.summary(), Summary.markdown(judgement));
        replace(files.junit(), JunitXml.of(judgement));
        RunReport report;
        Optional<String> noTimeline;
        try (TimelineFile timeline = new TimelineFile(runDirectory.resolve(TIMELINE), judgement, foreign, capacity)) {
            report = RunReport.of(judgement, runDirectory.toString(), new HistoryFile(history(runDirectory), events), logs, timeline::event);
            noTimeline = timeline.write(report);
        }
        replace(files.html(), HtmlReport.of(report, noTimeline));
        return files;
    }

    /**
     * Writes the reports of a run again for a judgement that differs only in its facts, such as its baseline. The
     * timeline stays as it is.
     */
    public static void restate(Path runDirectory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs) throws IOException {
        if (LongRunReports.isLongRun(runDirectory)) {
            LongRunReports.restate(runDirectory, judgement);
            return;
        }
        replace(runDirectory.resolve(RESULT), JudgementFile.toJson(judgement));
        replace(runDirectory.resolve(SUMMARY), Summary.markdown(judgement));
        replace(runDirectory.resolve(JUNIT), JunitXml.of(judgement));
        if (judgement.verdict() == Verdict.INVALID) {
            RunReport report = RunReport.of(judgement, runDirectory.toString(), new HistoryFile(history(runDirectory), List.of()), logs, (event, line) -> {});
            replace(runDirectory.resolve(HTML), HtmlReport.of(report, Optional.of(TIMELINE + " could not be written.")
                    .filter(why -> java.nio.file.Files.notExists(runDirectory.resolve(TIMELINE)))));
        }
    }

    /** Writes a file whole or not at all, in place of an older one, and masks the secrets in it. */
    public static void replace(Path file, String content) throws IOException {
        Artifacts.replace(file, content);
    }
}

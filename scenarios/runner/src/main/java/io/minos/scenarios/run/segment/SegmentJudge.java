package io.minos.scenarios.run.segment;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.certificate.StoredCertificate;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.judge.SegmentedJudgement;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Segment;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.judge.StoredDispute;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Checks the segments of a long run in their order, with one history in memory at a time, and rewrites the run's
 * reports after each. A run and its {@code recheck} both use it. For one thread at a time.
 */
public final class SegmentJudge {
    private static final String PACKED = ".gz";

    private final Path run;
    private final Judge judge;
    private final Consumer<String> console;
    private final SegmentedJudgement whole;

    /**
     * @param first the run event of the first segment
     * @param console takes a line for each segment
     */
    public SegmentJudge(Path run, JsonNode first, Judge judge, Consumer<String> console) {
        this.run = run;
        this.judge = judge;
        this.console = console;
        whole = new SegmentedJudgement(first);
    }

    /**
     * Checks all segments in a directory again. The run's reports are replaced only at the end, so an interruption
     * leaves them as they were.
     *
     * @throws HarnessFailure if a history is missing or damaged
     */
    public static Judgement recheck(Path run, Judge judge, Consumer<String> console) throws IOException {
        Path first = Reports.history(LongRunReports.segment(run, 1));
        var segments = new SegmentJudge(
                run,
                HistoryReader.run(first)
                        .orElseGet(() -> HistoryReader.read(first).run()),
                judge,
                console);
        int last = LongRunReports.lastSegment(run);
        LogSlices.completeAfterCrash(run, last);
        // A segment that was checked and is lost must not take its violation out of the reports.
        int reported = LongRunReports.reportedSegments(run);
        try {
            for (int number = 1; number <= Math.max(last, reported); number++) {
                // A crash can leave the last directory without a line of history.
                if (number < last || number <= Math.max(1, reported) || hasBegun(LongRunReports.segment(run, number))) {
                    segments.check(number);
                }
            }
        } catch (HarnessFailure damaged) {
            if (segments.soFar() == Verdict.INVALID) {
                segments.report(); // A violation stands, and an older VALID must not hide it.
                throw damaged;
            }
            throw new HarnessFailure(damaged.getMessage() + " The reports of " + run + " are unchanged.", damaged);
        }
        return segments.report();
    }

    private static boolean hasBegun(Path segment) throws IOException {
        Path history = Reports.history(segment);
        return Files.exists(segment.resolve(Reports.RESULT)) || Files.exists(history) && Files.size(history) > 0;
    }

    /**
     * Checks the next segment. A VALID one gets only its result, and its history and logs are compressed. If its files
     * cannot be written, the console says so, and its verdict counts all the same.
     *
     * @throws HarnessFailure if its history is damaged, or has lost its end
     */
    public void check(int number) throws IOException {
        Path directory = LongRunReports.segment(run, number);
        Path file = Reports.history(directory);
        History history = HistoryReader.read(file);
        Map<String, Supplier<Stream<String>>> logs = RunLogs.in(directory);
        Judgement judgement = judge.judgeRun(history, CheckContext.expectingLogs(history, logs));
        if (judgement.verdict() != Verdict.INVALID
                && SegmentEnd.of(history).isEmpty()
                && wasLonger(number, judgement)) {
            throw new HarnessFailure("The history " + file + " has lost its end.");
        }
        StoredDispute.requireJudgedAgain(directory, judgement);
        Segment segment = whole.add(history, judgement);
        console.accept(String.format(
                Locale.ROOT,
                "segment %d of %d is %s (%s so far): %s%s",
                number,
                whole.planned(),
                segment.verdict(),
                whole.soFar(),
                segment.reason(),
                judgement.run().containsKey(Judge.EXCUSED_VIOLATIONS)
                        ? " It has violations that the store's guarantees allow."
                        : judgement.checksWithLostWrites().isEmpty()
                                ? ""
                                : " It lost writes, which the store's guarantees allow."));
        try {
            StoredCertificate.write(history, directory);
            write(directory, judgement, logs);
        } catch (IOException | UncheckedIOException e) {
            warn(directory, e);
        }
    }

    /** Only a crash of Minos cuts a history off. No segment follows it then, and no earlier check has seen more of it. */
    private boolean wasLonger(int number, Judgement now) throws IOException {
        if (number < LongRunReports.lastSegment(run)) {
            return true;
        }
        try {
            Path result = LongRunReports.segment(run, number).resolve(Reports.RESULT);
            Judgement before = Files.exists(result) ? JudgementFile.read(result) : now;
            return before.counts().operations() > now.counts().operations();
        } catch (HarnessFailure unreadable) {
            return false;
        }
    }

    private static void write(Path directory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs)
            throws IOException {
        if (judgement.verdict() != Verdict.VALID || Files.exists(directory.resolve(Reports.HTML))) {
            Reports.write(directory, judgement, logs);
            return;
        }
        Reports.replace(directory.resolve(Reports.RESULT), JudgementFile.toJson(judgement));
        compress(directory.resolve(Reports.HISTORY));
        for (String node : logs.keySet()) {
            for (Path file : RunLogs.files(directory.resolve(RunLogs.NODES), node)) compress(file);
        }
    }

    private void warn(Path directory, Exception unwritable) {
        console.accept("The reports in " + directory + " could not be written (" + unwritable.getMessage()
                + "). To write them later, run "
                + NextCommands.recheck(run, Reports.history(LongRunReports.segment(run, 1))));
    }

    /** Returns the gravest verdict of the segments that have been checked. */
    public Verdict soFar() {
        return whole.soFar();
    }

    /**
     * Writes the reports of the run as far as it has been checked, and returns its judgement.
     *
     * @throws IOException if they cannot be written, unless the run is INVALID, which no failure of Minos may hide
     */
    public Judgement report() throws IOException {
        Judgement judgement = whole.judgement();
        try {
            LongRunReports.write(run, judgement, whole.segments());
        } catch (IOException e) {
            warn(run, e);
            if (judgement.verdict() != Verdict.INVALID) {
                throw e;
            }
        }
        return judgement;
    }

    /** The plain file stays until the compressed one is whole and on the disk. */
    private static void compress(Path file) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        Path aside = file.resolveSibling("." + file.getFileName() + ".new");
        try (var stream = new FileOutputStream(aside.toFile());
                var out = new FastGzip(stream)) {
            Files.copy(file, out);
            out.finish();
            stream.getFD().sync();
            Files.move(aside, file.resolveSibling(file.getFileName() + PACKED), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(aside);
        }
        Files.delete(file);
    }

    /** The default level would take processor time from the nodes. */
    private static final class FastGzip extends GZIPOutputStream {
        private static final int BUFFER_BYTES = 1 << 16;

        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}

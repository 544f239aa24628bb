package io.minos.reports;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The files of a long run, beside the run directories of its segments. */
public final class LongRunReports {
    /** The directory with a run directory for each segment. */
    public static final String SEGMENTS = "segments";
    /** The figures of each segment. */
    public static final String FIGURES = "segments.json";
    /** A segment's directory has four digits. */
    public static final int SEGMENTS_MAX = 9_999;

    private LongRunReports() {}

    /** Returns the run directory of a segment. */
    public static Path segment(Path run, int number) {
        return run.resolve(name(number));
    }

    static String name(int number) {
        return String.format(Locale.ROOT, "%s/%04d", SEGMENTS, number);
    }

    /** Returns whether the directory is that of a long run. */
    public static boolean isLongRun(Path run) {
        return Files.isDirectory(run.resolve(SEGMENTS), LinkOption.NOFOLLOW_LINKS)
                && !Files.exists(Reports.history(run))
                && (Files.exists(run.resolve(FIGURES)) || Files.exists(Reports.history(segment(run, 1))));
    }

    /** Returns whether this is the judgement of one segment. */
    public static boolean isSegment(Judgement judgement) {
        return judgement.run().containsKey(SegmentEnd.SEGMENT);
    }

    /** Returns the highest number of a segment in the directory; 0 if there is none. */
    public static int lastSegment(Path run) throws IOException {
        try (Stream<Path> entries = Files.list(run.resolve(SEGMENTS))) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> name.matches("\\d{4}"))
                    .mapToInt(Integer::parseInt)
                    .max()
                    .orElse(0);
        }
    }

    /** Returns how many segments the run's reports cover; 0 if that cannot be read. */
    public static int reportedSegments(Path run) {
        try {
            return new ObjectMapper().readTree(run.resolve(FIGURES).toFile()).size();
        } catch (IOException e) {
            return 0;
        }
    }

    /** Writes each report whole or not at all, in place of an older one. */
    public static void write(Path run, Judgement judgement, List<Segment> segments) throws IOException {
        Reports.replace(run.resolve(Reports.RESULT), JudgementFile.toJson(judgement));
        Reports.replace(
                run.resolve(FIGURES),
                new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(segments) + "\n");
        Reports.replace(run.resolve(Reports.SUMMARY), Summary.markdown(judgement));
        Reports.replace(run.resolve(Reports.JUNIT), JunitXml.of(judgement));
        Reports.replace(run.resolve(Reports.HTML), new LongRunPage(judgement, segments, run).html());
    }

    static void restate(Path run, Judgement judgement) throws IOException {
        write(
                run,
                judgement,
                List.of(new ObjectMapper().readValue(run.resolve(FIGURES).toFile(), Segment[].class)));
    }
}

package io.minos.scenarios.shrink;

import io.minos.checker.logs.LogClock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the lines of a node's log that a maintainer would look for: warnings and changes of state near the steps. */
final class LogExcerpt {
    private static final int LINES_MAX = 8;
    private static final int CRASH_LINES_MAX = 20;
    private static final int LINE_MAX = 300;
    private static final int TEMPLATES_MAX = 1_000;
    private static final long BEFORE_NANOS = 500_000_000;
    private static final long AFTER_NANOS = 500_000_000;
    private static final Pattern CRASH = Pattern.compile("^panic: |^fatal error: |^Exception in thread|^Traceback "
            + "|\"level\":\"(?:panic|fatal)\"| C \\| |REDIS BUG REPORT START|\\bFATAL\\b");
    private static final Pattern CHANGE = Pattern.compile("(?i)became (?:leader|follower)|(?:elected|lost|changed) leader"
            + "|stepped down|switch-master|MASTER MODE|REPLICAOF|Full resync|\\b(?:LEADING|FOLLOWING)\\b"
            + "|(?:appl|restor|receiv|send)\\w* (?:\\w+ ){0,2}snapshot|corrupt|mismatch|truncat");
    private static final Pattern WARNING = Pattern.compile("(?i)\\b(?:warn(?:ing)?|error|failed)\\b| [WE] \\| |\\d # "
            + "|compact|defrag|revok");
    private static final Pattern VARIABLE = Pattern.compile("[0-9a-f]*+(?<=\\d)|\\b[0-9a-f]{8,}\\b|\\d++");

    private record Line(int number, int rank, long distanceNanos, String text) {}

    private LogExcerpt() {}

    /**
     * Returns a crash if the violation is one and this log has it, and otherwise a few lines from the first step on.
     *
     * @param stepNanos the times of the steps, in order
     */
    static List<String> of(Supplier<Stream<String>> log, LogClock clock, FailingRun run, List<Long> stepNanos, long seenNanos) {
        if (run.example().calls().isEmpty()) {
            try (Stream<String> lines = log.get()) {
                List<String> crash = lines.dropWhile(line -> !CRASH.matcher(line).find()).limit(CRASH_LINES_MAX)
                        .map(line -> DraftText.cut(line, LINE_MAX)).toList();
                if (!crash.isEmpty()) {
                    return crash;
                }
            }
        }
        long from = Math.max(run.events().loadNanos(), (stepNanos.isEmpty() ? 0 : stepNanos.get(0)) - BEFORE_NANOS);
        // Of lines that differ only in numbers, the one nearest to the violation stands for all.
        Map<String, Line> byTemplate = new HashMap<>();
        try (Stream<String> lines = log.get()) {
            Iterator<String> all = lines.iterator();
            for (int number = 0; all.hasNext() && byTemplate.size() < TEMPLATES_MAX; number++) {
                String text = all.next();
                long nanos = clock.nanos(text).orElse(-1);
                int rank = nanos < from || nanos > seenNanos + AFTER_NANOS ? -1 : rank(text, run.example().key());
                if (rank >= 0) {
                    var line = new Line(number, rank, Math.abs(seenNanos - nanos), DraftText.cut(text, LINE_MAX));
                    byTemplate.merge(VARIABLE.matcher(line.text()).replaceAll(""), line,
                            BinaryOperator.minBy(Comparator.comparingLong(Line::distanceNanos)));
                }
            }
        }
        return byTemplate.values().stream()
                .sorted(Comparator.comparingInt(Line::rank).thenComparingLong(Line::distanceNanos).thenComparingInt(Line::number))
                .limit(LINES_MAX).sorted(Comparator.comparingInt(Line::number)).map(Line::text).toList();
    }

    /** Returns 0 for the most telling lines, and -1 for those that tell nothing. */
    private static int rank(String line, @Nullable String key) {
        if (CRASH.matcher(line).find() || CHANGE.matcher(line).find()) {
            return 0;
        }
        return key != null && line.contains(key + "\\\"") ? 1 : WARNING.matcher(line).find() ? 2 : -1;
    }
}

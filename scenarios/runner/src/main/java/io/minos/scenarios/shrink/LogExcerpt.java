package io.minos.scenarios.shrink;

import io.minos.checker.internal.profile.LineKind;
import io.minos.checker.internal.profile.LogFormat;
import io.minos.checker.logs.LogClock;
import io.minos.checker.verdict.Call;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses the lines of a node's log that a maintainer would look for: warnings and changes of state near the steps. */
final class LogExcerpt {
    private static final int CHANGES_MAX = 5;
    private static final int WARNINGS_MAX = 3;
    private static final int CRASH_LINES_MAX = 20;
    private static final int LINE_MAX = 300;
    private static final int TEMPLATES_MAX = 1_000;
    private static final long BEFORE_NANOS = 500_000_000;
    /** The clocks of a log and of the history agree only to some tenths of a second. */
    private static final long AFTER_NANOS = 300_000_000;
    private static final Pattern CHANGE =
            Pattern.compile("(?i)(?:appl|restor|receiv|send)\\w* (?:\\w+ ){0,2}snapshot|corrupt|mismatch|truncat");
    private static final Pattern WARNING = Pattern.compile("(?i)\\b(?:warn(?:ing)?|error|failed)\\b| [WE] \\| |\\d # "
            + "|compact|defrag|revok");
    private static final Pattern VARIABLE = Pattern.compile("[0-9a-f]*+(?<=\\d)|\\b[0-9a-f]{8,}\\b|\\d++");

    private record Line(int number, boolean isChange, long distanceNanos, String text) {}

    private LogExcerpt() {}

    /**
     * Returns a crash if the violation is one and this log has it, and otherwise a few lines from the first step on.
     *
     * @param stepNanos the times of the steps, in order
     */
    static List<String> of(Supplier<Stream<String>> log, LogClock clock, FailingRun run, List<Long> stepNanos,
            long seenNanos) {
        LogFormat format = run.profile().logs();
        if (run.example().calls().isEmpty()) {
            try (Stream<String> lines = log.get()) {
                List<String> crash = lines.dropWhile(line -> !format.is(LineKind.CRASH_REPORT, line))
                        .limit(CRASH_LINES_MAX).map(line -> DraftText.cut(line, LINE_MAX)).toList();
                if (!crash.isEmpty()) {
                    return crash;
                }
            }
        }
        long from = Math.max(run.events().loadNanos(), (stepNanos.isEmpty() ? 0 : stepNanos.get(0)) - BEFORE_NANOS);
        // A change of role may explain any step, and a warning rather a response.
        List<Long> responseNanos = run.example().calls().stream().map(Call::completedNanos).filter(Objects::nonNull)
                .map(nanos -> Math.min(nanos, seenNanos)).toList();
        // Of lines that differ only in numbers, the one nearest to a step stands for all.
        Map<String, Line> byTemplate = new HashMap<>();
        try (Stream<String> lines = log.get()) {
            Iterator<String> all = lines.iterator();
            for (int number = 0; all.hasNext() && byTemplate.size() < TEMPLATES_MAX; number++) {
                String text = all.next();
                long nanos = clock.nanos(text).orElse(-1);
                if (nanos < from || nanos > seenNanos + AFTER_NANOS) {
                    continue;
                }
                boolean isChange = format.is(LineKind.CRASH_REPORT, text) || format.is(LineKind.ROLE_CHANGE, text)
                        || CHANGE.matcher(text).find();
                if (isChange || (WARNING.matcher(text).find() && !format.is(LineKind.NOISE, text))) {
                    long distance = (isChange ? stepNanos : responseNanos).stream()
                            .mapToLong(step -> Math.abs(step - nanos))
                            .min().orElse(seenNanos - nanos);
                    var line = new Line(number, isChange, distance, DraftText.cut(text, LINE_MAX));
                    byTemplate.merge(VARIABLE.matcher(line.text()).replaceAll(""), line,
                            BinaryOperator.minBy(Comparator.comparingLong(Line::distanceNanos)));
                }
            }
        }
        return Stream.concat(nearest(byTemplate.values(), true, CHANGES_MAX),
                nearest(byTemplate.values(), false, WARNINGS_MAX))
                .sorted(Comparator.comparingInt(Line::number)).map(Line::text).toList();
    }

    private static Stream<Line> nearest(Collection<Line> lines, boolean changes, int count) {
        return lines.stream().filter(line -> line.isChange() == changes)
                .sorted(Comparator.comparingLong(Line::distanceNanos).thenComparingInt(Line::number)).limit(count);
    }
}

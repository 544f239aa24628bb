package io.minos.reports.timeline;

import io.minos.checker.check.profile.LogClock;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Puts the lines of the nodes' logs on the history's time axis. A line without a time has that of the one before. */
record LogRows(BlockTable table, long linesMax, List<String> omissions) {
    private static final int LINE_MAX = 4_000;
    /** A level stands near the beginning of a line. */
    private static final int LEVEL_WITHIN = 60;

    private static final List<String> WARNINGS = List.of("warn", "error", "fatal", "panic", " w | ", " e | ", " c | ");

    void add(String node, Stream<String> log, LogClock clock) {
        long nanos = -1;
        long number = 0;
        long undated = 0;
        for (Iterator<String> lines = log.iterator(); lines.hasNext(); ) {
            String line = lines.next();
            if (++number > linesMax) {
                omissions.add(String.format(
                        Locale.ROOT, "Only the first %,d lines of the log of %s are shown.", linesMax, node));
                return;
            }
            OptionalLong stamp = clock.nanos(line);
            if (stamp.isPresent()) nanos = Math.max(0, stamp.getAsLong());
            if (nanos < 0) undated++;
            if (nanos >= 0) add(node, number, nanos, line);
        }
        if (undated > 0 && undated == number) {
            omissions.add(
                    "The log of " + node + " is not shown, because the run did not record when its lines arrived.");
        }
    }

    private void add(String node, long number, long nanos, String line) {
        String head = line.substring(0, Math.min(line.length(), LEVEL_WITHIN)).toLowerCase(Locale.ROOT);
        String level = WARNINGS.stream().anyMatch(head::contains) ? "warning" : "info";
        String text = line.length() <= LINE_MAX ? line : line.substring(0, LINE_MAX) + "…";
        table.add(
                new BlockTable.Row(number, number, nanos, nanos, "", node, level, BlockTable.Ending.EVENT),
                List.of(),
                text.replace('\n', ' ').replace('\r', ' ').getBytes(StandardCharsets.UTF_8));
    }
}

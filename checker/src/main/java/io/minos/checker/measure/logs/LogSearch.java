package io.minos.checker.measure.logs;

import io.minos.checker.check.profile.LogClock;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.history.History;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds when a node logged certain lines, for what explains an anomaly. No verdict depends on it. */
public final class LogSearch {
    /** @param nanos since the start of the run */
    public record Hit(LogPattern pattern, long nanos) {}

    private LogSearch() {}

    /** Returns the dated lines that match, in the log's order, each with the first pattern that it does. */
    public static List<Hit> hits(History history, String node, Supplier<Stream<String>> log, List<LogPattern> wanted) {
        return search(history, node, log, wanted, true);
    }

    /** As {@link #hits}, with a hit for every pattern that a line matches. */
    public static List<Hit> allHits(
            History history, String node, Supplier<Stream<String>> log, List<LogPattern> wanted) {
        return search(history, node, log, wanted, false);
    }

    private static List<Hit> search(
            History history, String node, Supplier<Stream<String>> log, List<LogPattern> wanted, boolean firstOnly) {
        List<Hit> hits = new ArrayList<>();
        LogClock clock = LogClock.of(history, node);
        try (Stream<String> lines = clock.lines(log)) {
            boolean knowsZone = false;
            for (Iterator<String> rest = lines.iterator(); rest.hasNext(); ) {
                String line = rest.next();
                // The clock learns the time zone from the first timestamp; after that, few lines need one.
                knowsZone = knowsZone || (clock.nanos(line).isPresent() && clock.hasTimestamp());
                for (LogPattern pattern : wanted) {
                    if (pattern.isIn(line)) {
                        clock.nanos(line).ifPresent(nanos -> hits.add(new Hit(pattern, nanos)));
                        if (firstOnly) break;
                    }
                }
            }
        } catch (UncheckedIOException | LogPattern.TooSlow e) {
            // What was found so far stands. The check node-logs reports a log that cannot be read.
        }
        return hits;
    }
}

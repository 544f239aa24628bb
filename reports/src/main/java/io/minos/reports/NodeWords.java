package io.minos.reports;

import io.minos.checker.check.profile.LogClock;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Sorted;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What nodes logged around a moment of the run.
 *
 * @param events the part of the history by which {@link LogClock} dates a log
 */
record NodeWords(Map<String, Supplier<Stream<String>>> logs, History events) {
    private static final int BEFORE_MAX = 30;
    private static final int AFTER_MAX = 10;
    private static final int LINE_MAX = 400;

    /** Nothing is known of a run that did not record when it began. */
    static Optional<NodeWords> of(
            Map<String, Supplier<Stream<String>>> logs, Map<String, Object> run, List<Event> events) {
        return logs.isEmpty()
                ? Optional.empty()
                : RunFacts.began(run).map(started -> new NodeWords(logs, History.part(events)));
    }

    /** @param nanos since the start of the run */
    record Line(String node, long nanos, String text) {}

    /**
     * @param lines in order of time; of too many the nearest to the moment
     * @param count of all lines in the span
     * @param undated the nodes whose logs have lines, but neither stamps nor timestamps that can be read
     */
    record Excerpt(List<Line> lines, long count, List<String> undated) {}

    /** Most lines are from before the moment, where its cause is. A line without a time belongs to the one before. */
    Excerpt around(long fromNanos, long momentNanos, long toNanos) {
        List<Line> lines = new ArrayList<>();
        List<String> undated = new ArrayList<>();
        long count = 0;
        for (String node : new TreeSet<>(logs.keySet())) {
            LogClock clock = LogClock.of(events, node);
            Deque<Line> last = new ArrayDeque<>();
            long nanos = Long.MIN_VALUE;
            int later = 0;
            try (Stream<String> log = clock.lines(logs.get(node))) {
                Iterator<String> text = log.iterator();
                boolean empty = !text.hasNext();
                while (text.hasNext()) {
                    String line = text.next();
                    nanos = clock.nanos(line).orElse(nanos);
                    if (nanos >= fromNanos && nanos <= toNanos) {
                        count++;
                        if (nanos > momentNanos && ++later > AFTER_MAX) continue;
                        last.addLast(new Line(
                                node, nanos, line.length() <= LINE_MAX ? line : line.substring(0, LINE_MAX) + "…"));
                        if (last.size() > BEFORE_MAX + AFTER_MAX) {
                            last.removeFirst();
                        }
                    }
                }
                if (!empty && nanos == Long.MIN_VALUE) {
                    undated.add(node);
                }
            } catch (UncheckedIOException e) {
                undated.add(node);
            }
            lines.addAll(last);
        }
        lines.sort(Comparator.comparingLong(Line::nanos));
        int after = Sorted.firstNotBelow(momentNanos + 1, lines, Line::nanos);
        return new Excerpt(
                lines.subList(Math.max(0, after - BEFORE_MAX), Math.min(lines.size(), after + AFTER_MAX)),
                count,
                undated);
    }
}

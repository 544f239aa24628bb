package io.minos.checker.measure.logs;

import io.minos.checker.check.profile.LogClock;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the line that a node keeps logging, which often names what is stuck. Lines that differ only in numbers count
 * as one. No verdict depends on it.
 */
public record RepeatedLines(History history, Map<String, Supplier<Stream<String>>> logs) {
    private static final int COUNT_MIN = 3;
    /** Errors that come in one burst are the echo of one event. */
    private static final long SPAN_NANOS_MIN = 1_000_000_000L;

    private static final int NODES_SHOWN_MAX = 3;
    private static final int REMEMBERED_MAX = 10_000;
    private static final long UNDATED = Long.MIN_VALUE;
    /** These are blank lines, the frames of a stack trace, and the shell's echo of the start command. */
    private static final Pattern NO_MESSAGE = Pattern.compile("\\s|$|Traceback |\\+ ");

    private static final Pattern ERROR =
            Pattern.compile("\\b(ERROR|FATAL|SEVERE)\\b|\\w(Exception|Error)\\b|level\\W+(error|fatal)");
    private static final Pattern FAILURE =
            Pattern.compile("(?i)\\b(error|fail|cannot|can't|could not|unable|refus|reject|corrupt|invalid|timed out)");
    private static final Pattern WARNING = Pattern.compile("(?i)\\bwarn");
    private static final Comparator<Repeat> TELLS_MORE = Comparator.comparing(Repeat::complains)
            .thenComparing(repeat -> !repeat.routine)
            .thenComparing(Repeat::isError)
            .thenComparingLong(repeat -> repeat.count);

    private static final class Repeat {
        private final String node;
        private String line = "";
        private long firstNanos;
        private long lastNanos;
        private long count;
        /** Whether the node also logged it while it still served. */
        private boolean routine;

        Repeat(String node) {
            this.node = node;
        }

        boolean isError() {
            return ERROR.matcher(line).find();
        }

        /** The store itself says that such a line is routine, whichever errors it quotes. */
        private boolean isInformative() {
            return Set.of(DatedEntry.Level.INFO, DatedEntry.Level.DEBUG).contains(DatedEntry.level(line));
        }

        boolean complains() {
            return reportsFailure() || WARNING.matcher(line).find();
        }

        /** A mere warning, as of a slow request, is none. */
        boolean reportsFailure() {
            return !isInformative() && (isError() || FAILURE.matcher(line).find());
        }

        String sentence() {
            return node + " kept logging lines like this, " + Quantity.of(count, "time")
                    + (firstNanos == UNDATED ? "" : String.format(Locale.ROOT, " from %,.1f s on", firstNanos / 1e9))
                    + ": " + line + (line.endsWith(".") ? "" : ".");
        }
    }

    /** Returns the result with such a line in the summary of each outage that no crash explains. */
    public CheckResult addedTo(CheckResult result) {
        if (result.anomalies().isEmpty()) return result;
        List<Anomaly> anomalies = result.anomalies().stream().map(this::addedTo).toList();
        String reason = result.reason()
                .replace(result.anomalies().get(0).summary(), anomalies.get(0).summary());
        return new CheckResult(
                result.check(),
                result.promise(),
                result.verdict(),
                reason,
                anomalies,
                result.anomalyCount(),
                result.violations(),
                result.facts(),
                result.millis());
    }

    /**
     * Returns a sentence for each node that keeps logging an error after the last heal, and still does so when every
     * node serves again. An error that the node also logged before the first fault is routine.
     */
    List<String> afterLastHeal() {
        EventIndex events = EventIndex.of(history);
        long healedNanos = events.allHealedNanos();
        if (healedNanos == 0 || healedNanos == Long.MAX_VALUE) return List.of();
        long firstFaultNanos = events.faults().stream()
                .mapToLong(RecordedFault::injectedNanos)
                .min()
                .orElse(0);
        long servingNanos = Math.min(phaseNanos("resumed"), phaseNanos("final"));
        return logs.keySet().stream()
                .sorted()
                .flatMap(node -> repeats(node, firstFaultNanos, healedNanos, phaseNanos("done")).stream()
                        .filter(repeat -> repeat.count >= COUNT_MIN && !repeat.routine && repeat.reportsFailure())
                        .filter(repeat -> repeat.firstNanos != UNDATED
                                && repeat.lastNanos >= servingNanos
                                && repeat.lastNanos - repeat.firstNanos >= SPAN_NANOS_MIN)
                        .max(TELLS_MORE)
                        .stream())
                .limit(NODES_SHOWN_MAX)
                .map(repeat -> "After the last heal, " + repeat.sentence())
                .toList();
    }

    private long phaseNanos(String name) {
        return history.notes(F.PHASE).stream()
                .filter(note -> note.value() != null
                        && note.value().path("name").asText().equals(name))
                .mapToLong(Event::timeNanos)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private Anomaly addedTo(Anomaly outage) {
        List<Operation> shown = outage.operations().stream()
                .map(history::operation)
                .flatMap(Optional::stream)
                .toList();
        if (outage.crash() != null || shown.isEmpty()) return outage;
        long toNanos = shown.get(shown.size() - 1).invokedNanos();
        String quotation = outage.nodes().stream()
                .flatMap(node -> {
                    long fromNanos = lastServedNanos(node, shown.get(0));
                    return repeats(node, fromNanos, fromNanos, toNanos).stream();
                })
                .filter(repeat -> repeat.count >= COUNT_MIN && (!repeat.routine || repeat.complains()))
                .max(TELLS_MORE)
                .map(repeat -> " " + repeat.sentence())
                .orElse("");
        return new Anomaly(
                outage.kind(),
                outage.summary() + quotation,
                outage.key(),
                outage.operations(),
                outage.steps(),
                outage.impasse(),
                outage.calls(),
                outage.shape(),
                outage.looksLike(),
                outage.impossible(),
                outage.cycle(),
                outage.prelude(),
                outage.linearization(),
                outage.wording(),
                outage.nodes(),
                outage.excerpt(),
                outage.crash(),
                outage.variant());
    }

    /** An outage is counted from the last heal, but the node may have been stuck for much longer. */
    private long lastServedNanos(String node, Operation first) {
        return history.operations().stream()
                .filter(one -> one.ok() && node.equals(one.node()) && one.index() < first.index())
                .filter(one -> one.action().readOnly() == first.action().readOnly()
                        && !one.action().serializable())
                .mapToLong(Operation::invokedNanos)
                .max()
                .orElse(0);
    }

    /**
     * Returns the latest first, since a stack trace ends with its root cause.
     *
     * @param routineNanos until when the node's lines show what is routine
     */
    private List<Repeat> repeats(String node, long routineNanos, long fromNanos, long toNanos) {
        Map<String, Repeat> byWords = new LinkedHashMap<>(16, 0.75f, true);
        LogClock clock = LogClock.of(history, node);
        long nanos = UNDATED;
        try (Stream<String> lines = clock.lines(logs.getOrDefault(node, Stream::empty))) {
            for (Iterator<String> rest = lines.iterator(); rest.hasNext(); ) {
                String whole = rest.next();
                String line = NodeLogs.shortened(whole);
                nanos = clock.nanos(line).orElse(nanos);
                boolean isBetween = nanos >= routineNanos && nanos < fromNanos;
                if (isBetween || nanos > toNanos || NO_MESSAGE.matcher(line).lookingAt()) continue;
                Repeat repeat = byWords.computeIfAbsent(
                        NodeLogs.withoutNumbers(whole.substring(0, Math.min(whole.length(), DatedEntry.KEPT_MAX))),
                        absent -> new Repeat(node));
                if (nanos != UNDATED && nanos < fromNanos) {
                    repeat.routine = true;
                } else if (repeat.count++ == 0) {
                    repeat.line = line;
                    repeat.firstNanos = nanos;
                }
                repeat.lastNanos = nanos;
                if (byWords.size() > REMEMBERED_MAX) {
                    byWords.remove(byWords.keySet().iterator().next());
                }
            }
        } catch (UncheckedIOException e) {
            // The lines before the error count. The check node-logs reports a log that cannot be read.
        }
        List<Repeat> repeats = new ArrayList<>(byWords.values());
        Collections.reverse(repeats);
        return repeats;
    }
}

package io.minos.checker.measure.logs;

import io.minos.checker.check.profile.LogClock;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Crash;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the onset of a violation in the nodes' logs, without any rule about the store. An entry is unusual if no node
 * logged the like while the cluster was healthy, and if it does not merely say that a peer is out of reach.
 */
final class UnusualLines {
    private static final int TEMPLATES_MAX = 5_000;
    private static final int BURSTS_MAX = 20_000;
    private static final int NODES_MAX = 5;
    private static final int LAST_ENTRIES = 4;
    private static final int LOOP_COUNT_MIN = 3;
    private static final long SECOND_NANOS = 1_000_000_000L;
    /** An entry that returns after a longer silence has a new cause. */
    private static final long BURST_GAP_NANOS = 5 * SECOND_NANOS;

    private static final Pattern EXCEPTION = Pattern.compile("\\w(Exception|Error)\\b");
    private static final Pattern FAILURE = Pattern.compile("(?i)\\b(error|fail|cannot|can't|could not|unable|refus"
            + "|reject|corrupt|invalid|unexpected|mismatch|missing|inconsisten)");
    private static final Pattern OF_NETWORK = Pattern.compile("(?i)connect|socket|broken pipe|\\bEOF|timed? ?out|dial "
            + "|deadline ?exceeded|context canceled|unreachable|unavailable|no leader|not (the )?leader|Interrupted");

    /** The repetitions of one entry that follow each other closely. */
    private static final class Burst {
        private final DatedEntry first;
        private final String template;
        /** Whether the node had logged nothing like it before. */
        private final boolean isNew;

        private final boolean isError;
        private final boolean complains;
        private long lastNanos;
        private long count = 1;

        Burst(DatedEntry first, String template, boolean isNew) {
            this.first = first;
            this.template = template;
            this.isNew = isNew;
            this.lastNanos = first.nanos();
            DatedEntry.Level level = first.level();
            boolean counts = level != DatedEntry.Level.DEBUG
                    && !OF_NETWORK.matcher(first.text()).find();
            boolean fails = FAILURE.matcher(first.text()).find();
            isError = counts
                    && (level == DatedEntry.Level.ERROR
                            || (level == DatedEntry.Level.NONE && fails)
                            || (level != DatedEntry.Level.INFO
                                    && EXCEPTION.matcher(first.text()).find()));
            complains = isError || (counts && fails);
        }

        boolean overlaps(long fromNanos, long untilNanos) {
            return first.nanos() <= untilNanos && lastNanos >= fromNanos;
        }

        Clue.Line line() {
            return new Clue.Line(
                    first.nanos(),
                    String.join(
                                    " ",
                                    first.text()
                                            .lines()
                                            .map(NodeLogs::shortened)
                                            .toList())
                            + (first.frame().isEmpty() ? "" : " (in " + first.frame() + ")"));
        }

        String times() {
            long seconds = (lastNanos - first.nanos()) / SECOND_NANOS;
            return Quantity.of(count, "time") + (seconds == 0 ? "" : " in " + seconds + " s");
        }
    }

    private final History history;
    private final long loadNanos;
    private final long firstFaultNanos;
    /** When any node first logged each template. */
    private final Map<String, Long> firstNanos = new HashMap<>();
    /** By node, in the order of its log. */
    private final Map<String, List<Burst>> bursts = new TreeMap<>();

    UnusualLines(History history, Map<String, Supplier<Stream<String>>> logs) {
        this.history = history;
        loadNanos = phaseNanos("load").orElse(0L);
        firstFaultNanos = EventIndex.of(history).faults().stream()
                .mapToLong(RecordedFault::injectedNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        logs.forEach(this::read);
    }

    private Optional<Long> phaseNanos(String name) {
        return history.notes(F.PHASE).stream()
                .filter(note -> note.value() != null
                        && note.value().path("name").asText().equals(name))
                .map(Event::timeNanos)
                .findFirst();
    }

    private void read(String node, Supplier<Stream<String>> log) {
        LogFormat format = StoreProfile.of(history).logs();
        Map<String, Burst> latest = new HashMap<>();
        List<Burst> own = bursts.computeIfAbsent(node, absent -> new ArrayList<>());
        try {
            DatedEntry.read(log, LogClock.of(history, node), format, entry -> {
                if (entry.nanos() == DatedEntry.NO_TIME) return;
                String template = entry.template();
                Burst open = latest.get(template);
                if (open != null && entry.nanos() - open.lastNanos <= BURST_GAP_NANOS) {
                    open.lastNanos = entry.nanos();
                    open.count++;
                    return;
                }
                var burst = new Burst(entry, template, open == null);
                // Errors have room of their own, however much else was logged before them.
                int room = burst.isError ? 2 : 1;
                if (latest.size() < room * TEMPLATES_MAX && own.size() < room * BURSTS_MAX && !isCrash(entry, format)) {
                    latest.put(template, burst);
                    own.add(burst);
                    firstNanos.merge(template, entry.nanos(), Math::min);
                }
            });
        } catch (UncheckedIOException | LogPattern.TooSlow e) {
            // The entries before the error count. The check node-logs reports a log that cannot be read.
        }
    }

    /** A crash is a violation of its own. */
    private static boolean isCrash(DatedEntry entry, LogFormat format) {
        return entry.text()
                .lines()
                .flatMap(line -> format.crash(line).stream())
                .anyMatch(sign -> !sign.kind().equals(NodeLogs.STACK_TRACE));
    }

    /** Returns the first unusual error of each node in the time in which a violation arose. */
    List<Clue> of(Anomaly anomaly) {
        return origin(anomaly).stream()
                .flatMap(span -> nodes(anomaly)
                        .flatMap(node -> firstError(
                                anomaly,
                                unusual(node, span.wrongNanos())
                                        .filter(burst -> burst.isError
                                                && burst.overlaps(span.rightNanos() - SECOND_NANOS, span.wrongNanos()))
                                        .toList(),
                                node)
                                .stream()))
                .limit(NODES_MAX)
                .toList();
    }

    /**
     * Returns what tells when and why a node got stuck, which may be long before any request shows it: the first
     * errors, what the nodes repeat to the end, and else the last things that the stuck node did.
     */
    List<Clue> ofHang(Anomaly anomaly) {
        long healedNanos = EventIndex.of(history).allHealedNanos();
        // What the nodes log later is about the trials of members, or about their shutdown.
        long endNanos = phaseNanos("done").orElse(Long.MAX_VALUE / 2);
        long wrongNanos = origin(anomaly).map(Origin::wrongNanos).orElse(endNanos);
        long rightNanos = origin(anomaly).map(Origin::rightNanos).orElse(Math.min(healedNanos, endNanos));
        List<Clue> clues = new ArrayList<>();
        nodes(anomaly).limit(NODES_MAX).forEach(node -> {
            boolean isStuck = anomaly.nodes().contains(node);
            List<Burst> own = unusual(node, wrongNanos)
                    .filter(burst -> burst.first.nanos() <= endNanos)
                    .toList();
            Optional<Clue> error = firstError(
                    anomaly,
                    own.stream()
                            .filter(burst -> burst.complains
                                    && burst.overlaps(
                                            isStuck && burst.isError ? 0 : rightNanos - SECOND_NANOS,
                                            wrongNanos + SECOND_NANOS))
                            .toList(),
                    node);
            error.ifPresent(clues::add);
            own.stream()
                    .filter(burst -> burst.count >= LOOP_COUNT_MIN
                            && burst.first.nanos() <= endNanos - SECOND_NANOS
                            && burst.lastNanos >= wrongNanos + BURST_GAP_NANOS
                            && !OF_NETWORK.matcher(burst.first.text()).find())
                    .max(Comparator.comparing((Burst burst) -> burst.complains).thenComparingLong(burst -> burst.count))
                    .filter(loop ->
                            error.stream().noneMatch(said -> said.lines().contains(loop.line())))
                    .filter(loop -> !isQuotedBy(anomaly, loop))
                    .ifPresent(loop -> clues.add(clue(node, node + " kept logging this, " + loop.times(), loop)));
            if (isStuck && error.isEmpty()) lastEntries(node, own, wrongNanos).ifPresent(clues::add);
        });
        return clues;
    }

    private static boolean isQuotedBy(Anomaly anomaly, Burst burst) {
        String words =
                NodeLogs.withoutNumbers(NodeLogs.shortened(burst.first.text()).strip());
        Crash crash = anomaly.crash();
        return NodeLogs.withoutNumbers(anomaly.summary()).contains(words)
                || (crash != null && words.contains(NodeLogs.withoutNumbers(crash.message())));
    }

    private static Optional<Clue> lastEntries(String node, List<Burst> own, long wrongNanos) {
        List<Clue.Line> before = own.stream()
                .filter(burst -> burst.first.nanos() <= wrongNanos
                        && !OF_NETWORK.matcher(burst.first.text()).find())
                .map(Burst::line)
                .toList();
        return before.isEmpty()
                ? Optional.empty()
                : Optional.of(new Clue(
                        Clue.Topic.ONSET,
                        node,
                        node + " logged no unusual error. Its last unusual lines before the failure were:",
                        before.subList(Math.max(0, before.size() - LAST_ENTRIES), before.size())));
    }

    private static Optional<Origin> origin(Anomaly anomaly) {
        return Optional.ofNullable(anomaly.prelude()).map(Prelude::origin);
    }

    private Stream<String> nodes(Anomaly anomaly) {
        return bursts.keySet().stream()
                .sorted(Comparator.comparing(node -> !anomaly.nodes().contains(node)));
    }

    /** If a violation comes before any fault, only what the cluster logged before the load is known to be harmless. */
    private Stream<Burst> unusual(String node, long wrongNanos) {
        long healthyNanos = wrongNanos < firstFaultNanos ? loadNanos : firstFaultNanos;
        return bursts.getOrDefault(node, List.of()).stream()
                .filter(burst -> firstNanos.getOrDefault(burst.template, 0L) >= healthyNanos);
    }

    /** An error that has come and gone before says less than a new one. */
    private Optional<Clue> firstError(Anomaly anomaly, List<Burst> candidates, String node) {
        Set<String> passing = new HashSet<>();
        bursts.getOrDefault(node, List.of()).stream()
                .filter(burst -> !burst.isNew)
                .forEach(burst -> passing.add(burst.template));
        return candidates.stream()
                .filter(burst -> anomaly.crash() == null || !isQuotedBy(anomaly, burst))
                .min(Comparator.comparing((Burst burst) -> !burst.isError)
                        .thenComparing(burst -> passing.contains(burst.template)))
                .map(first -> clue(
                        node,
                        node + "'s first unusual " + (first.isError ? "error" : "warning")
                                + (first.count == 1 ? "" : ", which it logged " + first.times()),
                        first));
    }

    private static Clue clue(String node, String words, Burst burst) {
        return new Clue(Clue.Topic.ONSET, node, words + ":", List.of(burst.line()));
    }
}

package io.minos.checker.measure.logs;

import io.minos.checker.check.excuse.ExcuseEngine;
import io.minos.checker.check.excuse.UnloggedExits;
import io.minos.checker.check.profile.LogClock;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Crash;
import io.minos.checker.verdict.NodeExcerpt;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The crashes in one node's log, as typed facts for its anomalies, and the last lines of each process. */
public final class CrashLog implements UnloggedExits.NodeLog {
    private static final int LINES_BEFORE = 5;
    private static final int TAIL_LINES = 20;
    /** A shell echoes the command of a node, which may have a password. */
    private static final String START_COMMAND = "+ ";

    private static final int REPORTS_MAX = 2_000;
    /** The last words of a program in C, C++ or Rust that aborts. Other last lines say less than the signal. */
    private static final Pattern ABORTS = Pattern.compile("(?i)assert|panicked at|terminate called");

    private final String node;
    /** By the number of the first line. */
    private final TreeMap<Long, CrashReport> reports = new TreeMap<>();
    /** The middle between each exit and the next start, since neither is recorded at its very instant. */
    private final TreeSet<Long> restartsNanos = new TreeSet<>();
    /** The last lines of each process. */
    private final Map<Long, Deque<String>> tails = new TreeMap<>();

    private CrashLog(History history, String node, Supplier<Stream<String>> log) {
        this.node = node;
        LogFormat format = StoreProfile.of(history).logs();
        List<String> quotes = EventIndex.of(history).exits(node).stream()
                .map(NodeExit::logged)
                .distinct()
                .toList();
        boolean routine = NodeLogs.hasRoutineTraces(history);
        long exitNanos = -1;
        for (Event note : history.notes(F.NODE_STATE)) {
            if (note.value() == null || !note.value().path("node").asText().equals(node)) continue;
            if (exitNanos >= 0) restartsNanos.add((exitNanos + note.timeNanos()) / 2);
            exitNanos = note.value().path("state").asText().equals("exited") ? note.timeNanos() : -1;
        }
        LogClock clock = LogClock.of(history, node);
        try (Stream<String> lines = clock.lines(log)) {
            read(
                    lines.iterator(),
                    format,
                    clock,
                    report -> report.isFatal || !routine || quotes.stream().anyMatch(report::has));
        } catch (UncheckedIOException | LogPattern.TooSlow e) {
            // What was found so far stands. The check node-logs reports a log that cannot be read.
        }
    }

    /** Returns a function that reads a node's whole log when it is first called for that node. Not thread-safe. */
    public static Function<String, CrashLog> byNode(History history, Map<String, Supplier<Stream<String>>> logs) {
        Map<String, CrashLog> read = new TreeMap<>();
        return node -> read.computeIfAbsent(
                node, absent -> new CrashLog(history, node, logs.getOrDefault(node, Stream::empty)));
    }

    private void read(Iterator<String> lines, LogFormat format, LogClock clock, Predicate<CrashReport> matters) {
        Deque<String> tail = new ArrayDeque<>();
        OptionalLong life = OptionalLong.empty();
        for (long number = 0; lines.hasNext() && reports.size() < REPORTS_MAX; number++) {
            String line = lines.next();
            OptionalLong nanos = clock.nanos(line);
            if (nanos.isPresent() && clock.isOurs() && (life.isEmpty() || life.getAsLong() < life(nanos.getAsLong()))) {
                life = OptionalLong.of(life(nanos.getAsLong()));
                tail = tails.computeIfAbsent(life.getAsLong(), absent -> new ArrayDeque<>());
            }
            Optional<String> kind = format.crash(line).map(LogFormat.CrashMessage::kind);
            boolean isTrace = kind.filter(NodeLogs.STACK_TRACE::equals).isPresent();
            Map.Entry<Long, CrashReport> open = reports.lastEntry();
            if (open != null && open.getValue().goesOnWith(number, line, kind.isPresent() && !isTrace, isTrace)) {
                open.getValue().add(number, line);
            } else if (kind.isPresent()) {
                if (open != null && !matters.test(open.getValue())) reports.remove(open.getKey());
                List<String> before = tail.stream()
                        .skip(Math.max(0, tail.size() - LINES_BEFORE))
                        .toList();
                reports.put(number, new CrashReport(format, !isTrace, number, line, before, life));
            }
            if (!line.startsWith(START_COMMAND)) tail.addLast(line);
            if (tail.size() > TAIL_LINES) tail.removeFirst();
        }
    }

    /** Returns which of the node's processes ran at this time, counted from 0. */
    private long life(long nanos) {
        return restartsNanos.headSet(nanos).size();
    }

    private List<String> tail(long life) {
        return tails.getOrDefault(life, new ArrayDeque<>()).stream()
                .map(NodeLogs::shortened)
                .toList();
    }

    /** Returns the anomaly with the last lines of the node's last process, which has not crashed. */
    public Anomaly addTo(Anomaly anomaly) {
        return anomaly.showing(new NodeExcerpt(node, "", tail(restartsNanos.size())), null);
    }

    /** Returns the anomaly with the crash to which the line with this number belongs, counted from 0. */
    Anomaly addTo(Anomaly anomaly, long number, String quoted) {
        return with(anomaly, reportAt(number), quoted, quoted);
    }

    String frameAt(long number) {
        return reportAt(number).map(report -> report.crash().frame()).orElse("");
    }

    private Optional<CrashReport> reportAt(long number) {
        return Optional.ofNullable(reports.floorEntry(number))
                .map(Map.Entry::getValue)
                .filter(report -> report.lastLine() >= number);
    }

    @Override
    public List<String> lastLines(NodeExit exit) {
        return tail(life(exit.nanos()));
    }

    @Override
    public Anomaly addTo(Anomaly anomaly, NodeExit exit, String quoted) {
        long life = life(exit.nanos());
        List<CrashReport> own = reports.descendingMap().values().stream()
                .filter(one -> one.life.orElse(life) == life)
                .toList();
        Optional<CrashReport> report = own.stream()
                .filter(one -> one.has(exit.logged()))
                .findFirst()
                .or(() -> own.stream()
                        .filter(one -> one.isFatal && one.life.isPresent())
                        .findFirst())
                // The last lines before an immediate restart may be dated after it.
                .or(() -> reports.values().stream()
                        .filter(one -> one.life.orElse(life) == life + 1 && one.has(exit.logged()))
                        .findFirst());
        boolean bySignal =
                ExcuseEngine.isCrash(exit) && !ABORTS.matcher(exit.logged()).find();
        Anomaly typed = with(anomaly, report, bySignal ? exit.signal() : exit.logged(), quoted);
        return report.isPresent() ? typed : typed.showing(new NodeExcerpt(node, quoted, tail(life)), typed.crash());
    }

    @Override
    public String identity(Anomaly anomaly) {
        Crash crash = anomaly.crash();
        return crash == null ? "" : NodeLogs.withoutNumbers(crash.message()) + " " + crash.frame();
    }

    private Anomaly with(Anomaly anomaly, Optional<CrashReport> report, String message, String quoted) {
        var excerpt =
                new NodeExcerpt(node, quoted, report.map(CrashReport::lines).orElse(List.of()));
        return anomaly.showing(
                excerpt, report.map(CrashReport::crash).orElse(message.isEmpty() ? null : new Crash(message, "")));
    }
}

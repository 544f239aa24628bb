package io.minos.checker.measure.logs;

import io.minos.checker.check.excuse.ExcuseEngine;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.Crash;
import io.minos.checker.verdict.NodeExcerpt;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The exit behind a violation: whether the node failed as it started, after which fault, and how often. */
public final class NodeCrash {
    private static final int LAST_LINES = 3;
    private static final long SECOND_NANOS = 1_000_000_000L;
    /** A process that has run for so long has started, even if no client has reached it. */
    private static final long START_NANOS = 15 * SECOND_NANOS;
    /** If a process ends so soon, one attempt shows that it cannot start. */
    private static final long AT_ONCE_NANOS = 3 * SECOND_NANOS;
    /** A process may log its crash so long before Minos sees its exit. */
    private static final long EXIT_WITHIN_NANOS = 5 * SECOND_NANOS;
    /** What a title calls a fault with each trait. Of several faults, the first of these counts. */
    private static final List<Map.Entry<FaultTrait, String>> CAUSES = List.of(
            Map.entry(FaultTrait.DAMAGES_FILES, "damage to its files"),
            Map.entry(FaultTrait.LOSES_UNSYNCED_DATA, "a power cut"),
            Map.entry(FaultTrait.FAILS_DISK, "a disk error"),
            Map.entry(FaultTrait.FILLS_DISK, "a full disk"),
            Map.entry(FaultTrait.WRITE_PROTECTS_DISK, "its disk turned read-only"),
            Map.entry(FaultTrait.CHANGES_VERSION, "a change of version"),
            Map.entry(FaultTrait.CHANGES_MEMBERS, "a change of members"));

    private final History history;
    private final Anomaly anomaly;
    /** All exits of the node. */
    private final List<NodeExit> exits;
    /** The first of the consecutive exits with these last words. */
    private final NodeExit exit;

    private NodeCrash(History history, Anomaly anomaly, NodeExit shown) {
        this.history = history;
        this.anomaly = anomaly;
        exits = EventIndex.of(history).exits(shown.node());
        int first = exits.indexOf(shown);
        while (first > 0 && isAlike(exits.get(first - 1), shown) && failedAtStart(exits.get(first - 1))) {
            first--;
        }
        exit = exits.get(first);
    }

    /** Returns nothing if the anomaly is no crash, or if the process lived on after it. */
    static Optional<NodeCrash> of(String check, Anomaly anomaly, History history) {
        NodeExcerpt excerpt = anomaly.excerpt();
        boolean isLogged = check.equals(NodeLogs.NAME);
        if (excerpt == null || (isLogged ? anomaly.kind().equals("race") : anomaly.crash() == null)) {
            return Optional.empty();
        }
        List<NodeExit> own = EventIndex.of(history).exits(excerpt.node()).stream()
                .filter(NodeExit::isUnexpected)
                .toList();
        Prelude prelude = anomaly.prelude();
        Optional<NodeExit> shown;
        if (!isLogged) { // An outage quotes the node's last crash.
            shown = own.stream().reduce((earlier, later) -> later);
        } else if (prelude == null) {
            shown = own.stream()
                    .filter(one -> !one.logged().isEmpty()
                            && excerpt.lines().stream().anyMatch(line -> line.contains(one.logged())))
                    .findFirst();
        } else {
            shown = own.stream()
                    .filter(one -> Math.abs(one.nanos() - prelude.seenNanos()) <= EXIT_WITHIN_NANOS
                            && one.nanos() >= prelude.seenNanos() - SECOND_NANOS / 20)
                    .findFirst();
        }
        return shown.map(one -> new NodeCrash(history, anomaly, one));
    }

    /** Returns the anomaly with the situation in which its node crashed as its title, and with the file that has lost data. */
    public static Anomaly titled(String check, Anomaly anomaly, History history) {
        return of(check, anomaly, history)
                .map(crash -> crash.withFile(crash.title().map(anomaly::worded).orElse(anomaly)))
                .orElse(anomaly);
    }

    private Anomaly withFile(Anomaly titled) {
        Crash crash = titled.crash();
        NodeExcerpt excerpt = titled.excerpt();
        if (crash == null || excerpt == null || !failedAtStart(exit)) return titled;
        return new TouchedFiles(exit.node(), exit.logged(), excerpt.lines())
                .culprit(faultsBefore())
                .map(file -> titled.showing(excerpt, new Crash(crash.message(), crash.frame(), file)))
                .orElse(titled);
    }

    private Optional<AnomalyKind> title() {
        String node = exit.node();
        if (!failedAtStart(exit)) {
            return new ExcuseEngine(history)
                    .stoppingFault(exit)
                    .flatMap(fault -> cause(List.of(fault)))
                    .map(cause -> new AnomalyKind(
                            anomaly.kind(),
                            "Crash",
                            node + " crashes after " + cause,
                            "A node survives such a fault, or it stops with an error that names the fault."));
        }
        String after = exits.indexOf(exit) == 0
                ? ""
                : " after " + cause(faultsBefore()).orElseGet(this::lastEnding);
        boolean lasts = failedStarts() > 1
                || (exit.nanos() - exit.startNanos() <= AT_ONCE_NANOS
                        && exit.equals(exits.get(exits.size() - 1))
                        && !served(exit.nanos(), Long.MAX_VALUE));
        return Optional.of(new AnomalyKind(
                anomaly.kind(),
                lasts ? "Failed start" : "Crash",
                node + (lasts ? " cannot start" : " crashes as it restarts") + after,
                after.isEmpty() ? "A node starts, and serves." : "A node starts again on its own files, and serves."));
    }

    private Optional<String> cause(List<RecordedFault> faults) {
        return CAUSES.stream()
                .filter(cause -> faults.stream().anyMatch(one -> one.hadOn(exit.node(), cause.getKey())))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private String lastEnding() {
        NodeExit last = exits.get(exits.indexOf(exit) - 1);
        return last.isOrderly()
                ? "a clean shutdown"
                : last.isRequested() || last.signal().equals("SIGKILL") ? "a kill" : "its own crash";
    }

    /** The first process has failed to start only if the load had not begun. */
    private boolean failedAtStart(NodeExit one) {
        long loadIndex = history.phaseIndex("load").orElse(history.operations().isEmpty() ? Long.MAX_VALUE : 0);
        return one.isUnexpected() && !hasRun(one) && (exits.indexOf(one) > 0 || loadIndex > one.index());
    }

    private boolean hasRun(NodeExit one) {
        return one.startNanos() == Long.MIN_VALUE
                || one.nanos() - one.startNanos() > START_NANOS
                || served(one.startNanos(), one.nanos());
    }

    private boolean served(long fromNanos, long untilNanos) {
        List<Operation> all = history.operations();
        return all.subList(Sorted.firstNotBelow(fromNanos, all, Operation::invokedNanos), all.size()).stream()
                .takeWhile(one -> one.invokedNanos() <= untilNanos)
                .anyMatch(one -> one.ok() && one.completedNanos() <= untilNanos && node().equals(one.answeredBy()));
    }

    String node() {
        return exits.get(0).node();
    }

    /** A fault that ends such a process on its way does not interrupt the series. */
    private long failedStarts() {
        return exits.stream()
                .skip(exits.indexOf(exit))
                .takeWhile(one -> !hasRun(one))
                .filter(NodeExit::isUnexpected)
                .count();
    }

    /** Returns the node's faults since the start of its last process that ran well, and all damage that has stayed. */
    private List<RecordedFault> faultsBefore() {
        long sinceNanos = exits.stream()
                .limit(exits.indexOf(exit))
                .filter(this::hasRun)
                .mapToLong(NodeExit::startNanos)
                .max()
                .orElse(Long.MIN_VALUE);
        return EventIndex.of(history).faultsOf(exit.node()).stream()
                .filter(fault -> fault.wasInjected()
                        && fault.injectedNanos() <= exit.nanos()
                        && (fault.record().effectNanos() >= sinceNanos || fault.leftDamage()))
                .toList();
    }

    private static boolean isAlike(NodeExit one, NodeExit other) {
        return one.isUnexpected()
                && one.facts().equals(other.facts())
                && NodeLogs.withoutNumbers(one.logged()).equals(NodeLogs.withoutNumbers(other.logged()));
    }

    List<Clue> clues(CrashLog log) {
        List<Clue> clues = new ArrayList<>();
        place().ifPresent(clues::add);
        var engine = new ExcuseEngine(history);
        List<RecordedFault> faults = failedAtStart(exit)
                ? faultsBefore()
                : engine.stoppingFault(exit).stream().toList();
        NodeExcerpt excerpt = anomaly.excerpt();
        clues.addAll(new TouchedFiles(exit.node(), exit.logged(), excerpt == null ? List.of() : excerpt.lines())
                .clues(faults));
        lastLinesBefore(log).ifPresent(clues::add);
        engine.entryToExcuse(exit)
                .ifPresent(entry -> clues.add(new Clue(
                        Clue.Topic.PROFILE,
                        exit.node(),
                        "If " + exit.node() + " is right to stop under that fault, add this to the store's profile:",
                        List.of(Clue.Line.of(entry)))));
        return clues;
    }

    /** What the previous process was doing as it ended is often what has left the files unusable. */
    private Optional<Clue> lastLinesBefore(CrashLog log) {
        if (!failedAtStart(exit)) return Optional.empty();
        List<String> lines = exits.stream()
                .limit(exits.indexOf(exit))
                .filter(this::hasRun)
                .reduce((earlier, later) -> later)
                .map(log::lastLines)
                .orElse(List.of());
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(new Clue(
                        Clue.Topic.ONSET,
                        exit.node(),
                        "The last process of " + exit.node() + " that ran well ended after these lines:",
                        lines.stream()
                                .skip(Math.max(0, lines.size() - LAST_LINES))
                                .map(Clue.Line::of)
                                .toList()));
    }

    /** Returns where the node crashed, and the count of its repetitions. */
    private Optional<Clue> place() {
        Map<String, Long> counts = EventIndex.of(history).exits().stream()
                .filter(one -> isAlike(one, exit))
                .collect(Collectors.groupingBy(NodeExit::node, TreeMap::new, Collectors.counting()));
        long own = counts.getOrDefault(exit.node(), 1L);
        counts.remove(exit.node());
        Crash crash = anomaly.crash();
        String frame = crash == null || crash.frame().isEmpty() ? "" : " in " + crash.frame();
        if (frame.isEmpty() && own == 1 && counts.isEmpty()) return Optional.empty();
        String others = counts.entrySet().stream()
                .map(other -> other.getKey() + " (" + Quantity.of(other.getValue(), "time") + ")")
                .collect(Collectors.joining(", "));
        return Optional.of(new Clue(
                Clue.Topic.CRASH,
                exit.node(),
                exit.node() + " crashed" + frame
                        + (own == 1 ? "" : (frame.isEmpty() ? " " : ", ") + own + " times in the same way")
                        + (others.isEmpty() ? "." : ". So did " + others + "."),
                List.of()));
    }
}

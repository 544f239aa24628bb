package io.minos.checker.judge;

import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.measure.logs.LogSearch;
import io.minos.checker.measure.logs.NodeCrash;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Gives each anomaly its {@link Prelude}, from the history's notes and the nodes' logs. */
final class Preludes {
    /** The last of each sort are shown, so many at most. */
    private enum Sort {
        RESTART(3),
        INSTALLED_SNAPSHOT(2),
        SAVED_SNAPSHOT(1),
        ELECTION(1);

        private final int shownMax;

        Sort(int shownMax) {
            this.shownMax = shownMax;
        }
    }

    private record Happening(Sort sort, Prelude.Entry entry) {}

    private static final int FAULTS_SHOWN = 3;
    /** More are shown if they came between the anomaly's first operation and its last. */
    private static final int FAULTS_SHOWN_MAX = 8;

    private final History history;
    private final List<FaultRecord> faults;
    private final List<Happening> happenings = new ArrayList<>();

    private Preludes(History history, Map<String, Supplier<Stream<String>>> logs) {
        this.history = history;
        this.faults = EventIndex.of(history).records();
        Set<String> started = new HashSet<>();
        history.notes().stream().filter(note -> note.value() != null).forEach(note -> note(note, started));
        new TreeMap<>(logs).forEach(this::log);
        happenings.sort(Comparator.comparingLong(one -> one.entry().timeNanos()));
    }

    /** Reads all logs, unless there is no anomaly. */
    static List<CheckResult> addedTo(
            List<CheckResult> results, History history, Map<String, Supplier<Stream<String>>> logs) {
        if (results.stream().allMatch(result -> result.anomalies().isEmpty())) return results;
        Preludes preludes = new Preludes(history, logs);
        var origins = new OriginSearch(
                history,
                results.stream().flatMap(result -> result.anomalies().stream()).toList());
        return results.stream()
                .map(result -> result.with(result.anomalies().stream()
                        .map(anomaly -> preludes.addedTo(anomaly, origins))
                        .map(anomaly -> NodeCrash.titled(result.check(), anomaly, history))
                        .toList()))
                .toList();
    }

    private void note(Event note, Set<String> started) {
        String node = note.value().path("node").asText();
        String state = note.value().path("state").asText();
        if (note.f().equals(F.LEADER)) {
            add(
                    Sort.ELECTION,
                    note.timeNanos(),
                    node + " was seen as the leader"
                            + (note.value().has("term")
                                    ? " of term " + note.value().path("term").asLong()
                                    : ""));
        } else if (note.f().equals(F.NODE_EVENT) && state.equals("snapshot-installed")) {
            add(Sort.INSTALLED_SNAPSHOT, note.timeNanos(), node + " installed a snapshot from the leader");
        } else if ((note.f().equals(F.NODE_EVENT) && state.equals("restarted"))
                || (note.f().equals(F.NODE_STATE) && state.equals("started") && !started.add(node))) {
            add(Sort.RESTART, note.timeNanos(), node + " restarted");
        }
    }

    private void log(String node, Supplier<Stream<String>> log) {
        LogFormat format = StoreProfile.of(history).logs();
        List<LogPattern> installed = format.patterns(LineKind.SNAPSHOT_INSTALLED);
        List<LogPattern> both = new ArrayList<>(installed);
        both.addAll(format.patterns(LineKind.SNAPSHOT_SAVED));
        for (LogSearch.Hit hit : LogSearch.hits(history, node, log, both)) {
            if (installed.contains(hit.pattern())) {
                add(Sort.INSTALLED_SNAPSHOT, hit.nanos(), node + " installed a snapshot from the leader");
            } else {
                add(Sort.SAVED_SNAPSHOT, hit.nanos(), node + " saved a snapshot");
            }
        }
    }

    private void add(Sort sort, long nanos, String what) {
        happenings.add(new Happening(sort, new Prelude.Entry(nanos, what)));
    }

    private Anomaly addedTo(Anomaly anomaly, OriginSearch origins) {
        return seenNanos(anomaly)
                .map(seen -> {
                    Origin origin = origins.of(anomaly, seen);
                    long first = anomaly.calls().stream()
                            .mapToLong(Call::invokedNanos)
                            .reduce(origin.rightNanos(), Math::min);
                    List<Prelude.Entry> entries = new ArrayList<>(faults(first, seen));
                    for (Sort sort : Sort.values()) {
                        entries.addAll(latest(sort, seen));
                    }
                    entries.sort(Comparator.comparingLong(Prelude.Entry::timeNanos));
                    return anomaly.after(new Prelude(seen, entries, origin));
                })
                .orElse(anomaly);
    }

    /** A node that restarted again and again is listed once, so that it does not push the others out. */
    private List<Prelude.Entry> latest(Sort sort, long seenNanos) {
        Map<String, Prelude.Entry> byWords = new LinkedHashMap<>();
        for (Happening one : happenings) {
            if (one.sort() == sort && one.entry().timeNanos() <= seenNanos) {
                byWords.remove(one.entry().what());
                byWords.put(one.entry().what(), one.entry());
            }
        }
        return last(List.copyOf(byWords.values()), sort.shownMax);
    }

    private List<Prelude.Entry> faults(long firstNanos, long seenNanos) {
        List<FaultRecord> before = faults.stream()
                .filter(fault -> fault.effectNanos() <= seenNanos && !wasIdle(fault))
                .toList();
        List<FaultRecord> latest = last(before, FAULTS_SHOWN);
        List<FaultRecord> shown = before.stream()
                .filter(fault ->
                        latest.contains(fault) || fault.healedNanos() == null || fault.healedNanos() >= firstNanos)
                .toList();
        return last(shown, FAULTS_SHOWN_MAX).stream()
                .map(fault -> {
                    boolean healed = fault.healedNanos() != null && fault.healedNanos() <= seenNanos;
                    String end = healed
                            ? String.format(Locale.ROOT, "healed at %,.3f s", fault.healedNanos() / 1e9)
                            : "still in force";
                    return new Prelude.Entry(fault.effectNanos(), "fault " + fault.describe() + ", " + end);
                })
                .toList();
    }

    /** The nemesis decides at the heal whether a fault had an effect. */
    private boolean wasIdle(FaultRecord fault) {
        return !fault.effective() && fault.healedNanos() != null && !endedProcess(fault);
    }

    /** A fault that misses its aim may still have killed a node on the way. */
    private boolean endedProcess(FaultRecord fault) {
        return fault.target().stream()
                .flatMap(node -> EventIndex.of(history).exits(node).stream())
                .anyMatch(exit -> !exit.isUnexpected()
                        && exit.nanos() >= fault.injectedNanos()
                        && exit.nanos() <= fault.healedNanos());
    }

    private static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    /** Returns the time of the response that cannot be, or what the check itself knows. */
    private Optional<Long> seenNanos(Anomaly anomaly) {
        if (anomaly.prelude() != null) {
            return Optional.of(anomaly.prelude().seenNanos());
        }
        Impossible impossible = anomaly.impossible();
        if (impossible == null) {
            return history.notes(F.BROKEN_PROMISE).stream()
                    .filter(note -> note.value().path("promise").asText().equals(anomaly.kind()))
                    .map(Event::timeNanos)
                    .findFirst();
        }
        if (impossible.line() != null) {
            int place = Sorted.firstNotBelow(impossible.line(), history.events(), Event::index);
            return history.events().stream().skip(place).findFirst().map(Event::timeNanos);
        }
        return history.operation(impossible.operation()).map(operation -> operation.completedNanos());
    }
}

package io.minos.checker.finding.known;

import io.minos.checker.check.profile.CircumstanceRule;
import io.minos.checker.check.profile.CircumstanceRule.Source;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.OlderAnomalies;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.measure.logs.LogSearch;
import io.minos.checker.measure.logs.LogSearch.Hit;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.NodeExcerpt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What happened to each member of a run, as far as {@link KnownBugs} needs it to tell bugs with similar symptoms apart.
 * The history and the logs are read at the first question. Not thread-safe.
 */
public final class Circumstances {
    /** A crash so soon after some work interrupts it too: the store commits later, and an exit is noted later. */
    private static final long NEXT_COMMIT_NANOS = Duration.ofSeconds(1).toNanos();
    /** How long the consequences of a stall or an election may take to show. */
    private static final long AFTERMATH_NANOS = Duration.ofSeconds(10).toNanos();
    /** The runner polls for the leader, and may see a new one only after its first responses. */
    private static final long SEEN_LATE_NANOS = Duration.ofSeconds(2).toNanos();
    /** Responses that a member sends together may be recorded so far apart on a busy machine. */
    private static final long QUEUED_RESPONSE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Supplier<History> history;
    private final Map<String, Supplier<Stream<String>>> logs;
    /** For each circumstance, the members that met it, and when they did. */
    private final Map<CircumstanceRule, Map<String, TreeSet<Long>>> metNanos = new HashMap<>();

    private final Map<CircumstanceRule, Long> lowestRevisions = new HashMap<>();

    /** @param logs each node's log, line by line */
    public Circumstances(Supplier<History> history, Map<String, Supplier<Stream<String>>> logs) {
        this.history = history;
        this.logs = logs;
    }

    /** Returns whether one of the members whose responses make up the anomaly had met the circumstance by then. */
    boolean precedesAtSameMember(CircumstanceRule circumstance, Anomaly anomaly) {
        Anomaly typed = OlderAnomalies.typed(anomaly);
        NodeExcerpt log = typed.excerpt();
        List<String> members = log != null
                ? List.of(log.node())
                : anomaly.calls().isEmpty()
                        ? typed.nodes()
                        : anomaly.calls().stream().map(Call::node).toList();
        // A crash in an older log may have no time.
        return members.stream()
                .anyMatch(member -> anomaly.calls().isEmpty() && seenNanos(anomaly) == 0
                        ? members(circumstance).containsKey(member)
                        : precedesAt(member, circumstance, anomaly));
    }

    History history() {
        return history.get();
    }

    /** Returns whether a member went back behind a revision of the anomaly after it had met the circumstance. */
    boolean rewinds(CircumstanceRule circumstance, Anomaly anomaly) {
        Map<String, TreeSet<Long>> members = members(circumstance);
        long lowest = lowestRevisions.computeIfAbsent(
                circumstance,
                rule -> history.get().operations().stream()
                        .filter(later -> later.revision() > 0
                                && members.containsKey(later.answeredBy())
                                && members.get(later.answeredBy()).first() < later.invokedNanos())
                        .mapToLong(Operation::revision)
                        .min()
                        .orElse(Long.MAX_VALUE));
        return anomaly.calls().stream().anyMatch(call -> call.revision() > lowest);
    }

    private boolean precedesAt(String member, CircumstanceRule circumstance, Anomaly anomaly) {
        TreeSet<Long> met = members(circumstance).getOrDefault(member, new TreeSet<>());
        // A line may arrive together with the crash that it precedes, but no exit precedes itself.
        Long last = circumstance.source() == Source.LOG ? met.floor(seenNanos(anomaly)) : met.lower(seenNanos(anomaly));
        return last != null && (!circumstance.ongoing() || seenNanos(anomaly) - last <= AFTERMATH_NANOS);
    }

    /** Returns whether any member had met the circumstance when the anomaly was seen. */
    boolean precedes(CircumstanceRule circumstance, Anomaly anomaly) {
        return members(circumstance).keySet().stream().anyMatch(member -> precedesAt(member, circumstance, anomaly));
    }

    /** As {@link #precedes}, and also if the anomaly has no time, as a panic in an older log has none. */
    boolean mayPrecede(CircumstanceRule circumstance, Anomaly anomaly) {
        return switch (circumstance.source()) {
            case LEADER_CHANGE -> leaderChanged(anomaly);
            case STALLED_LEADER_DEPOSED -> deposedStalledLeader(anomaly);
            case FUTURE_WATCH -> watchesFuture(anomaly);
            case FIRST_WATCH_EVENTS -> isInFirstEvents(anomaly);
            case WRITE_DURING_WATCH_CREATION -> racesWithCreation(anomaly);
            case PROGRESS_REQUEST -> requestsProgress(anomaly);
            case LOG, CRASH, FAULT ->
                seenNanos(anomaly) == 0 ? !members(circumstance).isEmpty() : precedes(circumstance, anomaly);
        };
    }

    /** Returns whether a leader was stalled by a fault and replaced meanwhile, during the anomaly or just before it. */
    private boolean deposedStalledLeader(Anomaly anomaly) {
        List<Event> leaders = history.get().notes(F.LEADER);
        // A command may be any fault.
        Stream<FaultRecord> stalls = EventIndex.of(history.get()).faults().stream()
                .filter(fault -> fault.mayHave(FaultTrait.STALLS, FaultTrait.RUNS_COMMAND))
                .map(RecordedFault::record);
        return stalls.anyMatch(fault -> {
            long endNanos = fault.healedNanos() == null ? Long.MAX_VALUE : fault.healedNanos() + AFTERMATH_NANOS;
            return fault.injectedNanos() < seenNanos(anomaly)
                    && firstNanos(anomaly) <= endNanos
                    && IntStream.range(1, leaders.size())
                            .anyMatch(i -> fault.target().contains(node(leaders.get(i - 1)))
                                    && leaders.get(i).timeNanos() > fault.injectedNanos()
                                    && leaders.get(i).timeNanos()
                                            <= Math.min(endNanos, seenNanos(anomaly) + SEEN_LATE_NANOS));
        });
    }

    /** Returns whether the leader changed during the anomaly or just before it. */
    private boolean leaderChanged(Anomaly anomaly) {
        return history.get().notes(F.LEADER).stream()
                .skip(1)
                .anyMatch(change -> change.timeNanos() >= firstNanos(anomaly) - AFTERMATH_NANOS
                        && change.timeNanos() <= seenNanos(anomaly) + SEEN_LATE_NANOS);
    }

    /** Returns whether the anomaly's watch starts at a revision that its member had not reached, as far as it said. */
    private boolean watchesFuture(Anomaly anomaly) {
        return watches(anomaly)
                .anyMatch(stream -> stream.responses().stream()
                        .noneMatch(response -> response.created()
                                && response.revision() >= stream.watch().startRevision()));
    }

    /** Returns whether the client of the anomaly's watch requests progress notifications. */
    private boolean requestsProgress(Anomaly anomaly) {
        return watches(anomaly).anyMatch(stream -> stream.watch().askProgress());
    }

    /** Returns whether the anomaly is in the first response with events, which came with the confirmation. */
    private boolean isInFirstEvents(Anomaly anomaly) {
        return watches(anomaly)
                .anyMatch(stream -> stream.responses().stream()
                        .filter(response -> !response.events().isEmpty())
                        .limit(1)
                        .anyMatch(first -> shows(first, anomaly)
                                && first.timeNanos() - stream.responses().get(0).timeNanos() <= QUEUED_RESPONSE_NANOS));
    }

    /** Returns whether the member had reported none of the response's revisions when it got the watch. */
    private boolean racesWithCreation(Anomaly anomaly) {
        return watches(anomaly).anyMatch(stream -> {
            Operation watch = stream.request();
            long reported = history.get().operations().stream()
                    .filter(other -> other.completed() < watch.index() && Objects.equals(other.node(), watch.node()))
                    .mapToLong(Operation::revision)
                    .max()
                    .orElse(0);
            return stream.responses().stream()
                    .anyMatch(response -> shows(response, anomaly)
                            && response.events().stream().allMatch(event -> event.revision() > reported));
        });
    }

    private static boolean shows(WatchStream.Response response, Anomaly anomaly) {
        Impossible impossible = anomaly.impossible();
        return impossible != null && Objects.equals(impossible.line(), response.index());
    }

    private Stream<WatchStream> watches(Anomaly anomaly) {
        return history.get().watches().stream()
                .filter(stream -> anomaly.operations().contains(stream.request().index()));
    }

    private static String node(Event note) {
        return note.value() == null ? "" : note.value().path("node").asText();
    }

    private static long firstNanos(Anomaly anomaly) {
        return anomaly.calls().stream().mapToLong(Call::invokedNanos).min().orElse(seenNanos(anomaly));
    }

    private Map<String, TreeSet<Long>> members(CircumstanceRule circumstance) {
        return metNanos.computeIfAbsent(circumstance, rule -> read(rule, history.get()));
    }

    static long seenNanos(Anomaly anomaly) {
        return anomaly.prelude() != null
                ? anomaly.prelude().seenNanos()
                : anomaly.calls().stream()
                        .mapToLong(call -> Objects.requireNonNullElse(call.completedNanos(), call.invokedNanos()))
                        .max()
                        .orElse(0);
    }

    private Map<String, TreeSet<Long>> read(CircumstanceRule rule, History run) {
        boolean applies = !rule.nodes().equals(run.run().path("nodes").size() == 1 ? "several" : "one")
                && (rule.sent().isEmpty()
                        || run.operations().stream().anyMatch(sent -> sent.f().equals(rule.sent())));
        Map<String, TreeSet<Long>> found = new TreeMap<>();
        if (!applies) return found;
        ObjLongConsumer<String> met = (node, nanos) -> (rule.everyMember() ? logs.keySet() : Set.of(node))
                .forEach(member ->
                        found.computeIfAbsent(member, absent -> new TreeSet<>()).add(nanos));
        if (rule.source() == Source.FAULT) {
            EventIndex.of(run).faults().stream()
                    .filter(fault -> rule.faults().stream().anyMatch(fault::mayHave))
                    .forEach(fault -> fault.targets().stream()
                            .filter(node -> hasEvidence(rule, fault, node))
                            .filter(node -> rule.following().isEmpty() || followsLine(rule, fault, node))
                            .forEach(node -> met.accept(node, fault.injectedNanos())));
        } else if (rule.source() == Source.CRASH) {
            crashes(run).forEach((node, times) -> firstCrash(rule, node, times).ifPresent(at -> met.accept(node, at)));
        } else {
            logs.keySet()
                    .forEach(node -> hits(node, rule.following(), rule.logged()).stream()
                            .dropWhile(hit -> rule.following()
                                    .filter(first -> !first.equals(hit.pattern()))
                                    .isPresent())
                            .filter(hit -> hit.pattern().equals(rule.logged().orElseThrow()))
                            .forEach(hit -> met.accept(node, hit.nanos())));
        }
        return found;
    }

    private boolean followsLine(CircumstanceRule rule, RecordedFault fault, String node) {
        long nanos = fault.record().effectNanos();
        return hits(node, rule.following(), Optional.empty()).stream()
                .anyMatch(hit -> hit.nanos() <= nanos && nanos - hit.nanos() <= AFTERMATH_NANOS);
    }

    private static boolean hasEvidence(CircumstanceRule rule, RecordedFault fault, String node) {
        return rule.dropped().stream()
                        .allMatch(wanted -> fault.droppedChanges().stream()
                                .anyMatch(change -> change.node().equals(node) && wanted.fits(change)))
                && rule.evidence().stream()
                        .allMatch(pattern -> fault.evidence().stream()
                                .filter(seen -> fault.targets().size() == 1
                                        || seen.detail().split("[ :]", 2)[0].equals(node))
                                .anyMatch(seen -> pattern.isSurelyIn(seen.detail())));
    }

    private List<Hit> hits(String node, Optional<LogPattern> one, Optional<LogPattern> other) {
        return LogSearch.hits(
                history.get(),
                node,
                logs.getOrDefault(node, Stream::empty),
                Stream.concat(one.stream(), other.stream()).toList());
    }

    /** Returns the first crash or, if the rule names some work, the first one in or just after that work. */
    private Optional<Long> firstCrash(CircumstanceRule rule, String node, List<Long> crashes) {
        if (rule.logged().isEmpty()) return Optional.of(crashes.get(0));
        TreeMap<Long, Boolean> begins = new TreeMap<>();
        hits(node, rule.logged(), rule.until())
                .forEach(hit -> begins.put(
                        hit.nanos(), hit.pattern().equals(rule.logged().orElseThrow())));
        long previous = Long.MIN_VALUE;
        for (long nanos : crashes) {
            Map.Entry<Long, Boolean> last = begins.floorEntry(nanos);
            if (last != null
                    && last.getKey() > previous
                    && (last.getValue() || nanos - last.getKey() <= NEXT_COMMIT_NANOS)) {
                return Optional.of(nanos);
            }
            previous = nanos;
        }
        return Optional.empty();
    }

    private static Map<String, List<Long>> crashes(History run) {
        Map<String, List<Long>> crashes = new TreeMap<>();
        for (NodeExit exit : EventIndex.of(run).exits()) {
            if (!exit.isOrderly()) {
                crashes.computeIfAbsent(exit.node(), absent -> new ArrayList<>())
                        .add(exit.nanos());
            }
        }
        return crashes;
    }
}

package io.minos.checker.measure.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.CrashLoop;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.FinalReads;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.check.facts.Told;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EmptiedNodes;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.logs.CrashLog;
import io.minos.checker.measure.logs.RepeatedLines;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the cluster comes back: once every fault is healed, every node accepts writes and answers reads again. This
 * class judges the outages that last until the final reads, and {@link UnseenRecoveries} all others. Tighter limits belong
 * to {@code AvailabilityCheck}. {@link PartialOutages}, {@link StuckSessions} and {@link MajorityProgress} have other proof.
 */
public final class RecoveryCheck implements Check {
    public static final String NAME = "recovery";
    /** A full store is right to refuse writes, and {@link Quota} judges when it must stop. */
    private static final String NO_SPACE = "no-space";

    static final AnomalyKind NEVER_CATCHES_UP = new AnomalyKind(
            "stuck-member",
            "Stuck member",
            "a member never catches up",
            "A member that runs and reaches the others catches up with them.");

    private static final AnomalyKind STUCK_KEY = new AnomalyKind(
            "stuck-key",
            "Stuck key",
            "a key never answers again",
            "Once every fault is healed, every key must answer again.");

    /** The requests that failed after the last success, the first and the last of them. */
    private record Outage(Operation first, Operation last) {
        long nanos() {
            return last.invokedNanos() - first.invokedNanos();
        }

        boolean exceedsBound(History history) {
            return nanos() >= bound(history).toNanos();
        }

        Starvation starvation(History history) {
            return Starvation.of(history, first.invokedNanos(), last.invokedNanos());
        }

        Anomaly anomaly(String kind, String summary) {
            return new Anomaly(
                    kind,
                    summary,
                    null,
                    Stream.of(first.index(), last.index()).distinct().toList(),
                    List.of(first.describe() + ".", last.describe() + "."));
        }

        /** Returns the end of a sentence about the outage. */
        String ending() {
            return last.error() == null ? "." : " (last error: " + last.errorInWords() + ").";
        }
    }

    /** A node can lose one of these and keep the other. */
    private enum Service {
        WRITES("node-no-writes", "accepted no write"),
        READS("node-no-reads", "answered no read");

        private final String anomaly;
        private final String missing;

        Service(String anomaly, String missing) {
            this.anomaly = anomaly;
            this.missing = missing;
        }

        boolean includes(Operation operation) {
            return this == READS
                    ? operation.action().readOnly()
                    : !Changes.requested(operation).isEmpty()
                            || (operation.action() instanceof CustomAction custom && !custom.readOnly());
        }
    }

    private final Map<String, Supplier<Stream<String>>> logs;

    public RecoveryCheck() {
        this(Map.of());
    }

    /** @param logs each node's log, line by line, which shows why a node stays down */
    public RecoveryCheck(Map<String, Supplier<Stream<String>>> logs) {
        this.logs = logs;
    }

    /** Returns how long requests must have failed, with no fault in force, before the outage counts as permanent. */
    static Duration bound(History history) {
        return StoreProfile.of(history).time().recovery();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        boolean hasProbes =
                !(RunHeader.hasOnlyTestCommands(history) && history.run().has(FinalReads.NO_KEYS));
        return hasProbes && history.namesNodes() && RunOrigin.of(history) != RunOrigin.SIMULATION;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        CheckResult result = judge(history);
        if (result.verdict() != Verdict.INVALID) return result;
        List<String> down = downOutsideFaults(history, result);
        boolean hasCrashed = EventIndex.of(history).exits().stream().anyMatch(NodeExit::isUnexpected);
        if (down.isEmpty() && (hasCrashed || !EventIndex.wasNeverSteady(history))) return result;
        Ruling ruling = ruling(history);
        String cause = down.isEmpty()
                ? "the cluster was not in its steady state before the first fault"
                : String.join(", ", down) + " went down outside Minos's faults";
        ruling.doubt(cause + ", so this outage may not be the store's: " + result.reason());
        return ruling.result("");
    }

    /**
     * Returns the members that an experiment found down although it had not hit them, if they have stayed down or a
     * violation names them. Somebody else may have stopped such a member. A member that has crashed is the store's.
     */
    private static List<String> downOutsideFaults(History history, CheckResult result) {
        Map<String, Long> balance = new LinkedHashMap<>();
        for (String f : List.of(F.MEMBER_DOWN, F.MEMBER_UP)) {
            history.notes(f)
                    .forEach(note -> balance.merge(
                            LivenessNotes.value(note).path("node").asText(),
                            f.equals(F.MEMBER_DOWN) ? 1L : -1L,
                            Long::sum));
        }
        return balance.keySet().stream()
                .filter(node -> EventIndex.of(history).exits(node).stream().noneMatch(NodeExit::isUnexpected))
                .filter(node -> balance.get(node) > 0
                        || result.anomalies().stream()
                                .anyMatch(anomaly -> anomaly.nodes().equals(List.of(node))))
                .toList();
    }

    private static Ruling ruling(History history) {
        return new Ruling(
                NAME,
                "Within " + bound(history).toSeconds() + " s after the last fault is healed, every node accepts"
                        + " writes and answers reads.",
                history);
    }

    private CheckResult judge(History history) {
        Ruling ruling = ruling(history);
        EventIndex events = EventIndex.of(history);
        long healed = events.allHealedNanos();
        Optional<String> unhealed = unhealed(history, events);
        List<Operation> since = history.operations().stream()
                .filter(operation -> operation.invokedNanos() >= healed && needsQuorum(operation))
                .toList();
        String when = healed == 0 ? "although no fault was injected" : "after the last fault was healed";
        List<Operation> others = unhealed.isEmpty() ? withoutStuckKeys(history, since, when, ruling) : since;
        Map<String, List<Operation>> subjects = new LinkedHashMap<>();
        subjects.put("", others.stream().filter(Service.WRITES::includes).toList());
        for (String name : events.header().nodes()) {
            subjects.put(
                    name,
                    others.stream()
                            .filter(operation -> name.equals(operation.node()))
                            .toList());
        }
        Set<String> looping = inCrashLoop(events, subjects, healed);
        boolean majorityLoops =
                leaveNoQuorum(looping.size(), events.header().nodes().size());
        Set<String> down = stuckMembers(history, ruling);
        subjects.keySet().removeAll(down);
        // Only a stuck member is probed in the end, and another node has accepted writes.
        if (!down.isEmpty()) subjects.remove("");
        Function<String, CrashLog> crashLogs = CrashLog.byNode(history, logs);
        String majorities = MajorityProgress.check(history, ruling) + new MemberTrialCheck(history).check(ruling);
        subjects.forEach((node, requests) -> outage(requests).ifPresent(outage -> {
            if (node.isEmpty() && !isOfEveryNode(history, outage, requests, majorityLoops)) {
                // Minos probes only the nodes that are still down, and each of them is judged by itself.
                if (requests.stream().noneMatch(Operation::ok)
                        || (outage.exceedsBound(history) && !isProbe(outage.last()))) {
                    ruling.doubt(unhealed.orElse("no write succeeded in the end, " + when
                            + ", and not every node was asked for long enough to call that permanent"));
                }
                return;
            }
            String what = (node.isEmpty() ? "The cluster accepted no write" : node + " answered no request") + " for "
                    + outage.nanos() / 1_000_000_000 + " s " + when;
            String cause = looping.contains(node)
                    ? ": it exited whenever it was started"
                    : majorityLoops
                            ? lostQuorum(looping.size(), events.header().nodes().size())
                            : "";
            if ((outage.exceedsBound(history) || !cause.isEmpty()) && unhealed.isEmpty()) {
                down.add(node);
                List<String> blamed = majorityLoops && !looping.contains(node)
                        ? looping.stream().sorted().toList()
                        : node.isEmpty() ? events.header().nodes() : List.of(node);
                Optional<NodeExit> quoted = blamed.stream()
                        .filter(looping::contains)
                        .findFirst()
                        .flatMap(other -> lastCause(events, other));
                Anomaly anomaly = outage.anomaly(
                        node.isEmpty() ? "no-writes" : "node-down",
                        what + ", and did not recover" + cause + outage.ending()
                                + quoted.map(RecoveryCheck::quotation).orElse(""));
                Anomaly found = titled(withCrash(anomaly.at(blamed), quoted, history, crashLogs), outage, history);
                Starvation starvation = cause.isEmpty() ? outage.starvation(history) : Starvation.NONE;
                starvation.report(found, ruling);
            } else if (requests.stream().noneMatch(Operation::ok) || outage.exceedsBound(history)) {
                ruling.doubt(unhealed.orElse("no request to " + node + " succeeded " + when
                        + ", and the history ends too soon to call that permanent"));
            }
        }));
        if (unhealed.isEmpty() && RunOrigin.of(history) != RunOrigin.FOREIGN) {

            subjects.forEach((node, requests) -> {
                if (node.isEmpty() || down.contains(node)) return;
                if (!down.contains("")) checkPartialOutage(history, Service.WRITES, node, requests, when, ruling);
                checkPartialOutage(history, Service.READS, node, requests, when, ruling);
                if (!ruling.hasAnomalies() && requests.stream().anyMatch(Operation::ok)) {
                    UnreadableData.check(history, node, when, ruling);
                }
            });
        }
        if (down.isEmpty()) checkPassingOutages(history, ruling);
        if (EmptiedNodes.of(history).keySet().stream()
                .anyMatch(node -> since.stream()
                        .noneMatch(one -> one.ok() && node.equals(one.node()) && Service.WRITES.includes(one)))) {
            unhealed.ifPresent(ruling::doubt);
        }
        if (since.isEmpty()) ruling.doubt(unhealed.orElse("no request was sent " + when));
        CheckResult result =
                ruling.result((healed == 0 ? passWithoutFaults(events) : "the cluster served again " + when)
                        + majorities
                        + CatchUpEvidence.qualification(history));
        return new RepeatedLines(history, logs).addedTo(result);
    }

    /** A permanent outage explains these, so they are looked for only if there is none. */
    private static void checkPassingOutages(History history, Ruling ruling) {
        if (!ruling.hasAnomalies() && RunOrigin.of(history) != RunOrigin.FOREIGN) {
            new PartialOutages(history).check(EventIndex.of(history).header().nodes(), ruling);
            StuckSessions.check(history, ruling);
        }
        if (!ruling.hasAnomalies()
                && RunOrigin.of(history) == RunOrigin.RUN
                && EmptiedNodes.of(history).isEmpty()) {
            new UnseenRecoveries(history, ruling).check();
        }
    }

    /** Returns why the cluster may be right not to serve. */
    private static Optional<String> unhealed(History history, EventIndex events) {
        return events.faults(RecordedFault.Stage.UNHEALED).stream()
                .findFirst()
                .map(fault -> "fault " + fault.id() + " could not be healed")
                .or(() -> Optional.of("a fault was never healed")
                        .filter(any -> events.allHealedNanos() == Long.MAX_VALUE))
                .or(() -> EmptiedNodes.of(history).keySet().stream()
                        .findFirst()
                        .map(node -> node
                                + " was restarted without its data, and the store declares no way for such a node to join;"
                                + " give it cluster.join, or operators that change the members"));
    }

    private static String quotation(NodeExit exit) {
        return " " + exit.node() + " logged: " + exit.logged() + (exit.logged().endsWith(".") ? "" : ".");
    }

    /** @param quoted the exit whose reason the summary quotes */
    private static Anomaly withCrash(
            Anomaly outage, Optional<NodeExit> quoted, History history, Function<String, CrashLog> logs) {
        return quoted.or(() -> outage.nodes().stream()
                        .flatMap(node -> finalCrash(history, node).stream())
                        .findFirst())
                .map(exit -> logs.apply(exit.node())
                        .addTo(outage, exit, quoted.map(NodeExit::logged).orElse("")))
                .orElseGet(() -> outage.nodes().size() == 1
                        ? logs.apply(outage.nodes().get(0)).addTo(outage)
                        : outage);
    }

    /** A process that is dead refuses connections, so a node whose requests time out is still there. */
    private static Anomaly titled(Anomaly anomaly, Outage outage, History history) {
        String node = String.valueOf(outage.last().node());
        boolean hangs = anomaly.kind().equals("node-down")
                && anomaly.nodes().equals(List.of(node))
                && anomaly.crash() == null
                && ServiceErrors.isTimeout(outage.last())
                && history.notes(F.NODE_STATE).stream()
                        .map(LivenessNotes::value)
                        .filter(state -> state.path("node").asText().equals(node))
                        .reduce((earlier, later) -> later)
                        .filter(state -> state.path("state").asText().equals("started"))
                        .isPresent();
        return !hangs
                ? anomaly
                : anomaly.worded(new AnomalyKind(
                        anomaly.kind(),
                        "Hung node",
                        node + " runs, but no longer answers",
                        "Once every fault is healed, every node must answer again."));
    }

    private static String passWithoutFaults(EventIndex events) {
        return events.exits().stream().anyMatch(NodeExit::isUnexpected)
                ? "a node exited, but no outage lasted long enough to be called permanent"
                : "the cluster served until the end";
    }

    /** Returns whether every node has failed writes in this outage, and for the whole bound unless none can recover. */
    private static boolean isOfEveryNode(History history, Outage outage, List<Operation> writes, boolean hopeless) {
        return EventIndex.of(history).header().nodes().stream()
                .allMatch(node -> outage(writes.stream()
                                .filter(write -> write.index() >= outage.first().index() && node.equals(write.node()))
                                .toList())
                        .filter(own -> hopeless || own.exceedsBound(history))
                        .isPresent());
    }

    /**
     * Reports the keys on which a node failed its probes for the whole bound, while it served other keys. Returns the
     * requests that touch none of them.
     */
    private static List<Operation> withoutStuckKeys(
            History history, List<Operation> since, String when, Ruling ruling) {
        Set<String> stuck = new HashSet<>();
        Set<List<String>> probed = new LinkedHashSet<>();
        since.stream()
                .filter(one -> !one.ok()
                        && one.node() != null
                        && isProbe(one)
                        && one.effects().keys().size() == 1)
                .forEach(one -> probed.add(List.of(one.node(), one.action().firstKey())));
        Map<String, List<Operation>> byKey = since.stream()
                .filter(RecoveryCheck::isProbe)
                .collect(Collectors.groupingBy(one -> one.action().firstKey()));
        for (List<String> probe : probed) {
            String node = probe.get(0);
            String key = probe.get(1);
            for (Service service : Service.values()) {
                Predicate<Operation> own = one -> node.equals(one.node()) && service.includes(one);
                outage(byKey.get(key).stream().filter(own).toList())
                        .filter(outage -> outage.exceedsBound(history))
                        .ifPresent(outage -> since.stream()
                                .filter(own)
                                .filter(one -> one.ok()
                                        && !touches(one, key)
                                        && one.index() > outage.first().index()
                                        && one.index() < outage.last().index())
                                .reduce((earlier, later) -> later)
                                .filter(served -> stuck.add(key))
                                .ifPresent(served -> {
                                    List<Operation> shown = List.of(outage.first(), served, outage.last());
                                    Anomaly found = new Anomaly(
                                                    STUCK_KEY,
                                                    node + " " + service.missing + " of the key " + key
                                                            + " for " + outage.nanos() / 1_000_000_000
                                                            + " s " + when
                                                            + ", while it served other keys"
                                                            + outage.ending(),
                                                    key,
                                                    shown.stream()
                                                            .map(Operation::index)
                                                            .toList(),
                                                    shown.stream()
                                                            .map(one -> one.describe() + ".")
                                                            .toList())
                                            .at(node);
                                    outage.starvation(history).report(found, ruling);
                                }));
            }
        }
        return since.stream()
                .filter(one -> stuck.stream().noneMatch(key -> touches(one, key)))
                .toList();
    }

    private static boolean touches(Operation request, String key) {
        return request.effects().keys().contains(key)
                || (request.action() instanceof Action.Range range && key.startsWith(range.prefix()));
    }

    /** A workload with a single object is probed on that object. */
    static boolean isProbe(Operation request) {
        return request.action().firstKey().startsWith(Anomaly.PROBE_PREFIX)
                || (request.action() instanceof CustomAction custom
                        && custom.key().equals(custom.workload() + "/0"));
    }

    /** Reports and returns the members that did not catch up while another node accepted writes. */
    private static Set<String> stuckMembers(History history, Ruling ruling) {
        Set<String> stuck = new HashSet<>();
        for (Event note : history.notes(LivenessNotes.STUCK_MEMBER)) {
            JsonNode value = LivenessNotes.value(note);
            String node = value.path("node").asText();
            if (EmptiedNodes.of(history).containsKey(node)) continue;
            Duration waited = Duration.ofMillis(value.path("waitedMillis").asInt());
            history.operations().stream()
                    .filter(one -> one.ok() && Service.WRITES.includes(one) && !node.equals(one.node()))
                    .filter(one ->
                            one.index() < note.index() && one.invokedNanos() > note.timeNanos() - waited.toNanos())
                    .reduce((earlier, later) -> later)
                    .ifPresent(write -> {
                        stuck.add(node);
                        Anomaly found = new Anomaly(
                                        NEVER_CATCHES_UP,
                                        node + " ran for " + waited.toSeconds()
                                                + " s with no other fault in force, and "
                                                + (value.has("lag")
                                                        ? "was still "
                                                                + value.path("lag")
                                                                        .asLong() + " entries behind"
                                                        : "still did not answer")
                                                + ", although " + write.node() + " accepted writes.",
                                        null,
                                        List.of(write.index()),
                                        List.of(write.describe() + "."))
                                .at(List.of(node));
                        Starvation.before(history, note, waited).report(found, ruling);
                    });
        }
        return stuck;
    }

    /**
     * Checks a node that may still answer other requests. Only Minos's own probes oblige it, because a user's client may
     * send a node requests that it rightly refuses, such as writes to a follower.
     */
    private static void checkPartialOutage(
            History history, Service service, String node, List<Operation> ofNode, String when, Ruling ruling) {
        // The final reads bypass the clients' route and may wait longer than clients do, so their success does not undo
        // an outage that has already exceeded the bound.
        long finalIndex = history.phaseIndex("final").orElse(Long.MAX_VALUE);
        List<Operation> requests = ofNode.stream().filter(service::includes).toList();
        Optional<Outage> beforeFinalReads = outage(requests.stream()
                        .filter(request -> request.index() < finalIndex)
                        .toList())
                .filter(outage -> outage.exceedsBound(history));
        beforeFinalReads
                .or(() -> outage(requests))
                .filter(outage -> requests.stream()
                        .anyMatch(request -> request.index() >= outage.first().index() && isProbe(request)))
                .ifPresent(outage -> {
                    if (outage.exceedsBound(history)) {
                        Anomaly found = outage.anomaly(
                                        service.anomaly,
                                        node + " " + service.missing + " for "
                                                + outage.nanos() / 1_000_000_000 + " s " + when
                                                + ", and did not recover" + outage.ending())
                                .at(List.of(node));
                        outage.starvation(history).report(found, ruling);
                    } else if (requests.stream().noneMatch(Operation::ok)
                            && ofNode.stream().anyMatch(Operation::ok)) {
                        ruling.doubt(node + " " + service.missing + " " + when
                                + ", and the history ends too soon to call that permanent");
                    }
                });
    }

    /** Returns whether so many dead nodes leave no majority. One of two nodes may be a primary that serves alone. */
    public static boolean leaveNoQuorum(long dead, int nodes) {
        return nodes == 2 ? dead == 2 : dead > 0 && 2 * dead >= nodes;
    }

    private static String lostQuorum(int dead, int nodes) {
        return ": " + (2 * dead > nodes ? "a majority" : "half") + " of the nodes exited whenever they were started";
    }

    /** Returns the nodes that have been in a crash loop since the heal and since their last success. */
    private static Set<String> inCrashLoop(EventIndex events, Map<String, List<Operation>> requests, long healedNanos) {
        Set<String> looping = new HashSet<>();
        requests.forEach((node, ofNode) -> {
            long servedNanos = ofNode.stream()
                    .filter(Operation::ok)
                    .mapToLong(Operation::invokedNanos)
                    .max()
                    .orElse(healedNanos);
            List<Long> exitsNanos = events.exits(node).stream()
                    .filter(NodeExit::isUnexpected)
                    .map(NodeExit::nanos)
                    .filter(nanos -> nanos >= servedNanos)
                    .toList();
            if (CrashLoop.isShownBy(exitsNanos)) looping.add(node);
        });
        return looping;
    }

    static boolean needsQuorum(Operation operation) {
        Action action = operation.action();
        return (Told.isOfKeys(action) || (action instanceof CustomAction && operation.ofLoad()))
                && !action.serializable()
                && !NO_SPACE.equals(operation.error());
    }

    private static Optional<Outage> outage(List<Operation> requests) {
        int first = requests.size();
        while (first > 0 && !requests.get(first - 1).ok()) {
            first--;
        }
        return first == requests.size()
                ? Optional.empty()
                : Optional.of(new Outage(requests.get(first), requests.get(requests.size() - 1)));
    }

    /** Returns the last exit for which the node has logged a reason. */
    private static Optional<NodeExit> lastCause(EventIndex events, String node) {
        return events.exits(node).stream()
                .filter(exit -> !exit.logged().isEmpty())
                .reduce((earlier, later) -> later);
    }

    /** Returns the node's own exit, if it was not started after that. */
    private static Optional<NodeExit> finalCrash(History history, String node) {
        return EventIndex.of(history).exits(node).stream()
                .reduce((earlier, later) -> later)
                .filter(NodeExit::isUnexpected)
                .filter(exit -> history.notes(F.NODE_STATE).stream()
                        .noneMatch(note -> note.index() > exit.index()
                                && LivenessNotes.value(note)
                                        .path("node")
                                        .asText()
                                        .equals(node)));
    }
}

package io.minos.checker.history.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.RecordedFault.Stage;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The faults, the node exits and the header of a history. The runner follows a run with one, so that the console and
 * the verdict agree. Any thread may read an index that observes no more events.
 */
public final class EventIndex {
    /** The id of a kill that belongs to the ageing of a store begins with this. */
    public static final String AGEING = "ageing-";

    private final Map<String, RecordedFault> faults = new LinkedHashMap<>();
    private final List<FaultRecord> neverInjected = new ArrayList<>();
    private final List<NodeExit> exits = new ArrayList<>();
    private final Map<String, Long> startsNanos = new HashMap<>();
    private @Nullable RunHeader header;
    private @Nullable Long overdueNanos;

    /** Returns the index that all checks of a history share. */
    public static EventIndex of(History history) {
        return history.derived(EventIndex.class, whole -> {
            var index = new EventIndex();
            whole.notes().forEach(index::observe);
            return index;
        });
    }

    /** Returns the history in which each unconfirmed heal has failed, or nothing if it has no such heal. */
    public static Optional<History> withUnconfirmedFailed(History history) {
        if (of(history).faults(Stage.UNCONFIRMED).isEmpty()) return Optional.empty();
        // The assumption is in the events, so that it also holds in the parts that checks cut from the history.
        List<Event> events = history.events().stream()
                .map(event -> event.f().equals(F.FAULT_HEALED) && event.value() instanceof ObjectNode value
                        ? new Event(
                                event.index(),
                                event.timeNanos(),
                                event.process(),
                                event.node(),
                                event.type(),
                                event.f(),
                                value.deepCopy().put(RecordedFault.ASSUMED_FAILED, true),
                                null,
                                null)
                        : event)
                .toList();
        return Optional.of(history.with(events));
    }

    /** Takes the next event of a history. */
    public void observe(Event event) {
        boolean isNote =
                event.process().equals(Event.NEMESIS) || event.process().equals(Event.RUNNER);
        JsonNode value = isNote ? event.value() : null;
        if (value == null) return;
        String id = value.path("id").asText();
        switch (event.f()) {
            case F.RUN -> header = header == null ? RunHeader.read(value) : header;
            case F.NODE_STATE -> observeNode(event, value);
            case F.FAULT_INJECT -> faults.put(id, new RecordedFault(id, event.timeNanos(), value));
            case F.FAULT_MISSED -> {
                long nanos = event.timeNanos();
                neverInjected.add(new FaultRecord(
                        "missed-" + (neverInjected.size() + 1),
                        value.path("kind").asText(),
                        List.of(),
                        RecordedFault.parameters(value),
                        nanos,
                        nanos,
                        false,
                        List.of(value.path("reason").asText()),
                        value.path("when").textValue(),
                        true));
            }
            default ->
                fault(id).ifPresent(fault -> {
                    fault.observe(event, value);
                    if (overdueNanos == null && fault.hasFailedHeal()) overdueNanos = fault.healBeganNanos();
                });
        }
    }

    private void observeNode(Event event, JsonNode value) {
        String node = value.path("node").asText();
        if (value.path("state").asText().equals("started")) {
            startsNanos.put(node, event.timeNanos());
            faults.values().forEach(fault -> fault.observeStart(node));
        } else if (value.path("state").asText().equals("exited")) {
            var exit = new NodeExit(
                    node,
                    event.index(),
                    startsNanos.getOrDefault(node, Long.MIN_VALUE),
                    event.timeNanos(),
                    ExitFacts.read(value),
                    value.path(NodeExit.LOGGED).asText(""),
                    RestartFacts.read(value));
            exits.add(exit);
            faults.values().forEach(fault -> fault.observeExit(exit));
        }
    }

    public RunHeader header() {
        return header == null ? RunHeader.read(MissingNode.getInstance()) : header;
    }

    /** Returns the faults in the order of their injection. */
    public List<RecordedFault> faults() {
        return List.copyOf(faults.values());
    }

    /** Returns the faults without the kills that have aged the store, which excuse a crash and are no evidence. */
    public List<RecordedFault> faultsAfterAgeing() {
        return faults.values().stream()
                .filter(fault -> !fault.id().startsWith(AGEING))
                .toList();
    }

    /** Returns the faults as a judgement lists them. */
    public List<FaultRecord> records() {
        return faultsAfterAgeing().stream().map(RecordedFault::record).toList();
    }

    /** Returns whether an experiment gave up its first fault, because the cluster did not reach its steady state. */
    public static boolean wasNeverSteady(History history) {
        return history.notes(F.STEADY_STATE).stream()
                        .map(Event::value)
                        .anyMatch(wait -> wait != null && !wait.path("reached").asBoolean(true))
                && of(history).faultsAfterAgeing().stream().noneMatch(RecordedFault::wasInjected);
    }

    public List<RecordedFault> faults(FaultTrait trait) {
        return faults.values().stream().filter(fault -> fault.has(trait)).toList();
    }

    public List<RecordedFault> faults(Stage stage) {
        return faults.values().stream().filter(fault -> fault.stage() == stage).toList();
    }

    public Optional<RecordedFault> fault(String id) {
        return Optional.ofNullable(faults.get(id));
    }

    /** Returns the faults that have hit the node. A node that is not in the header was added by a fault. */
    public List<RecordedFault> faultsOf(String node) {
        boolean added = !header().nodes().contains(node) && !header().backends().contains(node);
        return faults.values().stream()
                .filter(fault -> !fault.targets().isEmpty()
                        && (fault.has(FaultTrait.ADDS_NODE)
                                ? added
                                : fault.targets().contains(node)))
                .toList();
    }

    /** Returns the optional faults that were never injected, which {@link #faults()} omits. */
    public List<FaultRecord> neverInjected() {
        return List.copyOf(neverInjected);
    }

    /** Returns whether this event ends a fault, which the last try of a heal that fails does not. */
    public boolean endsFault(Event note) {
        JsonNode value = note.f().equals(F.FAULT_HEALED) ? note.value() : null;
        return value != null
                && fault(value.path("id").asText())
                        .filter(fault -> fault.stage() == Stage.UNHEALED)
                        .isEmpty();
    }

    /** Returns when the last fault was healed: 0 without faults, and {@link Long#MAX_VALUE} if one never was. */
    public long allHealedNanos() {
        return faults.values().stream()
                .filter(RecordedFault::wasInjected)
                .mapToLong(RecordedFault::healedNanos)
                .max()
                .orElse(0);
    }

    /** Returns when the first heal that failed began. From then on, the faults were not the planned ones. */
    public OptionalLong overdueNanos() {
        return overdueNanos == null ? OptionalLong.empty() : OptionalLong.of(overdueNanos);
    }

    /** Returns the exits of all nodes, in order. */
    public List<NodeExit> exits() {
        return List.copyOf(exits);
    }

    public List<NodeExit> exits(String node) {
        return exits.stream().filter(exit -> exit.node().equals(node)).toList();
    }
}

package io.minos.scenarios.shrink;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.profile.LogClock;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.index.EventIndex;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The few events of a history that explain a violation: what Minos did, compactions, and some chosen lines. */
final class RunEvents {
    private final List<Event> notes = new ArrayList<>();
    private final EventIndex index = new EventIndex();
    private final List<Event> compactions = new ArrayList<>();
    private final Map<Long, Event> chosen = new HashMap<>();
    private final Map<String, String> nodesById = new LinkedHashMap<>();
    /** By watch, and by whether it was a progress notification. */
    private final Map<String, Map<Boolean, Event>> lastResponses = new HashMap<>();

    private final Map<Long, List<Event>> earlierResponses = new HashMap<>();
    /** The chosen requests that have no completion yet, by process. */
    private final Map<String, Long> pending = new HashMap<>();

    private final Map<Long, Event> completions = new HashMap<>();
    /** The note of each node's last start, until the node serves. */
    private final Map<String, Event> starting = new HashMap<>();

    private final Map<Long, Long> servingNanosByStart = new HashMap<>();
    private long lastNanos;
    private long loadNanos;
    private boolean isConnecting;

    private RunEvents() {}

    /** Reads the history without holding it in memory, and keeps the lines with these indexes. */
    static RunEvents read(Path history, Set<Long> indexes) {
        var events = new RunEvents();
        HistoryReader.forEach(history, event -> {
            events.lastNanos = event.timeNanos();
            if (event.node() != null
                    && event.facts() != null
                    && event.facts().memberId() != null
                    && !event.facts().memberId().equals("0")) {
                events.nodesById.putIfAbsent(event.facts().memberId(), event.node());
            }
            if (indexes.contains(event.index())) {
                events.chosen.put(event.index(), event);
            }
            events.followWatches(event);
            events.followRequests(event);
            events.followStarts(event);
            events.findLoad(event);
            if (event.process().equals(Event.NEMESIS)
                    || event.f().equals(F.PHASE)
                    || event.f().equals(F.NODE_STATE)
                    || event.f().equals(F.FAIL_FAST)
                    || event.f().equals(F.RUN)
                    || event.f().equals(F.LEADER)) {
                events.notes.add(event);
                events.index.observe(event);
            } else if (event.f().equals(F.COMPACT) && event.type() == Event.Type.OK) {
                events.compactions.add(event);
            }
        });
        return events;
    }

    /** The phase {@code load} begins before the clients connect, which takes seconds if each one starts an adapter. */
    private void findLoad(Event event) {
        if (event.f().equals(F.PHASE)) {
            isConnecting = text(event, "name").equals("load");
            loadNanos = isConnecting ? event.timeNanos() : loadNanos;
        } else if (isConnecting
                && (event.type() == Event.Type.INVOKE || event.process().equals(Event.NEMESIS))) {
            loadNanos = event.type() == Event.Type.INVOKE ? event.timeNanos() : loadNanos;
            isConnecting = false;
        }
    }

    private void followRequests(Event event) {
        if (event.type() == Event.Type.INVOKE) {
            pending.compute(
                    event.process(), (process, old) -> chosen.containsKey(event.index()) ? event.index() : null);
        } else if (!event.f().equals(F.WATCH_RESPONSE) && pending.containsKey(event.process())) {
            completions.put(pending.remove(event.process()), event);
        }
    }

    private void followStarts(Event event) {
        boolean isState = event.f().equals(F.NODE_STATE);
        String state = isState ? text(event, "state") : "";
        String node = isState ? text(event, "node") : event.node();
        if (state.equals("started")) {
            starting.put(node, event);
        } else if (state.equals("exited")) {
            starting.remove(node);
        } else if ((state.equals("ready") || event.type() == Event.Type.OK) && starting.containsKey(node)) {
            servingNanosByStart.put(starting.remove(node).index(), event.timeNanos());
        }
    }

    /** Returns the completion of a chosen request, also if it is indeterminate. */
    Optional<Event> completion(long invocation) {
        return Optional.ofNullable(completions.get(invocation));
    }

    /** Returns the notes of the nodes' starts. */
    Stream<Event> starts() {
        return notes(F.NODE_STATE).filter(note -> text(note, "state").equals("started"));
    }

    /** Returns when the process of this start was first seen to serve; nothing if it never was. */
    Optional<Long> servingNanos(Event start) {
        return Optional.ofNullable(servingNanosByStart.get(start.index()));
    }

    /** Remembers what the chosen watches had received last when a chosen response came. */
    private void followWatches(Event event) {
        if (event.f().equals(F.WATCH) && chosen.containsKey(event.index())) {
            lastResponses.putIfAbsent(text(event, "watch"), new HashMap<>());
        } else if (event.f().equals(F.WATCH_RESPONSE) && !lastResponses.isEmpty()) {
            Map<Boolean, Event> last = lastResponses.get(text(event, "watch"));
            if (last != null) {
                if (chosen.containsKey(event.index())) {
                    earlierResponses.put(event.index(), List.copyOf(last.values()));
                }
                last.put(text(event, "progress").equals("true"), event);
            }
        }
    }

    /** Returns the last progress notification and the last other response that a watch had before a chosen one. */
    List<Event> responsesBefore(Event response) {
        return earlierResponses.getOrDefault(response.index(), List.of());
    }

    Optional<Event> line(@Nullable Long index) {
        return Optional.ofNullable(chosen.get(index));
    }

    /** Returns a new clock for a node's log. */
    LogClock clock(String node) {
        return LogClock.of(
                History.part(Stream.concat(notes(F.RUN), notes(F.NODE_STATE)).toList()), node);
    }

    /** Returns what Minos did and saw, without the clients' operations. */
    History history() {
        return History.part(notes);
    }

    EventIndex index() {
        return index;
    }

    Stream<Event> notes(String f) {
        return notes.stream().filter(note -> note.f().equals(f));
    }

    /** Returns the responses of the compactions that succeeded. */
    List<Event> compactions() {
        return compactions;
    }

    /** Returns the nodes by the member ids in their responses. */
    Map<String, String> nodesById() {
        return nodesById;
    }

    long lastNanos() {
        return lastNanos;
    }

    OptionalLong phaseNanos(String name) {
        return notes(F.PHASE)
                .filter(note -> text(note, "name").equals(name))
                .mapToLong(Event::timeNanos)
                .findFirst();
    }

    /** Returns when the load began, or zero if the cluster did not get that far. */
    long loadNanos() {
        return loadNanos;
    }

    /** Returns the time of the first event {@code f} of a fault. */
    OptionalLong faultNanos(String f, String id) {
        return notes(f).filter(note -> text(note, "id").equals(id))
                .mapToLong(Event::timeNanos)
                .findFirst();
    }

    /** Converts a time of the history to one of the scenario, whose clock stops while a fault is injected or healed. */
    Duration scenarioTime(long nanos) {
        long stopped = 0;
        Event begun = null;
        for (Event note : notes) {
            if (begun != null && note.process().equals(Event.NEMESIS)) {
                stopped += Math.max(0, Math.min(nanos, note.timeNanos()) - begun.timeNanos());
                begun = null;
            }
            if (note.f().equals(F.FAULT_INJECT) || note.f().equals(F.FAULT_HEAL)) {
                begun = note;
            }
        }
        return Duration.ofNanos(Math.max(0, nanos - loadNanos() - stopped));
    }

    /** Returns a field of the event's value, or an empty text. */
    static String text(Event event, String field) {
        JsonNode value = event.value();
        return value == null ? "" : value.path(field).asText();
    }
}

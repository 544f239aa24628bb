package io.minos.checker.measure.service;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Builds a history from requests, faults and notes at given ticks, in any order. */
final class LoadHistory {
    static final long UNHEALED = Long.MAX_VALUE;

    /**
     * @param error null for a success
     * @param arrived when its user began to wait
     */
    record Call(String node, boolean write, long from, long to, String error, long term, long arrived, int attempt) {
        Call(String node, boolean write, long from, long to, String error, long term) {
            this(node, write, from, to, error, term, from, 1);
        }

        boolean isRefused() {
            return "conflict".equals(error);
        }

        boolean ok() {
            return error == null;
        }
    }

    record Fault(String id, List<String> nodes, long from, long to) {
        boolean holds(long tick) {
            return from <= tick && tick < to;
        }
    }

    /** @param lengthField the field that gets {@code length} in nanoseconds, or null */
    record Note(long tick, String f, ObjectNode value, String lengthField, long length) {}

    final ObjectNode run = object();
    final List<Call> calls = new ArrayList<>();
    final List<Fault> faults = new ArrayList<>();
    final List<Note> notes = new ArrayList<>();

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    LoadHistory fault(long from, long to, String... nodes) {
        faults.add(new Fault("f" + (faults.size() + 1), List.of(nodes), from, to));
        return this;
    }

    LoadHistory note(long tick, String f, ObjectNode value) {
        notes.add(new Note(tick, f, value, null, 0));
        return this;
    }

    /** Adds a note that stands at the end of its interval, as a stall does. */
    LoadHistory interval(String f, long from, long to) {
        notes.add(new Note(to, f, object(), "nanos", to - from));
        return this;
    }

    History history(long tickNanos) {
        List<Event> events = new ArrayList<>();
        events.add(event(0, Event.RUNNER, F.RUN, run.deepCopy()));
        for (Note note : notes) {
            ObjectNode value = note.value().deepCopy();
            if (note.lengthField() != null) value.put(note.lengthField(), note.length() * tickNanos);
            events.add(event(note.tick() * tickNanos, Event.RUNNER, note.f(), value));
        }
        for (Fault fault : faults) {
            ObjectNode injected = object().put("id", fault.id()).put("kind", "pause");
            fault.nodes().forEach(injected.putArray("target")::add);
            events.add(event(fault.from() * tickNanos, Event.NEMESIS, F.FAULT_INJECT, injected));
            if (fault.to() == UNHEALED) continue;
            events.add(event(
                    fault.to() * tickNanos,
                    Event.NEMESIS,
                    F.FAULT_HEALED,
                    object().put("id", fault.id()).put("effective", true)));
        }
        for (int i = 0; i < calls.size(); i++) add(calls.get(i), Integer.toString(i), tickNanos, events);
        events.sort(Comparator.comparingLong(Event::timeNanos));
        List<Event> indexed = new ArrayList<>();
        for (Event each : events) {
            indexed.add(new Event(
                    indexed.size(),
                    each.timeNanos(),
                    each.process(),
                    each.node(),
                    each.type(),
                    each.f(),
                    each.said(),
                    each.error(),
                    each.facts(),
                    null,
                    each.arrivedNanos(),
                    each.attempt()));
        }
        return History.of(indexed);
    }

    private static void add(Call call, String process, long tickNanos, List<Event> events) {
        String f = call.write() ? F.WRITE : F.READ;
        ObjectNode value = call.write()
                ? object().put("key", "x").put("value", process)
                : object().put("key", "x").putNull("kv");
        events.add(new Event(
                0,
                call.from() * tickNanos,
                process,
                call.node(),
                Event.Type.INVOKE,
                f,
                new Value.Json(value),
                null,
                null,
                null,
                call.arrived() * tickNanos,
                call.attempt() > 1 ? call.attempt() : null));
        events.add(new Event(
                0,
                call.to() * tickNanos,
                process,
                call.node(),
                call.ok() ? Event.Type.OK : Event.Type.FAIL,
                f,
                value,
                call.error(),
                call.ok() ? new Event.Facts(1, call.term(), call.node()) : null));
    }

    private static Event event(long nanos, String process, String f, ObjectNode value) {
        return new Event(0, nanos, process, null, Event.Type.INFO, f, value, null, null);
    }

    /** @param path such as {@code after.writes.p99} */
    LoadHistory limit(String path, String bound) {
        int last = path.lastIndexOf('.');
        run.withObject("/" + ServiceLimits.FIELD + "/" + path.substring(0, last).replace('.', '/'))
                .put(path.substring(last + 1), bound);
        return this;
    }
}

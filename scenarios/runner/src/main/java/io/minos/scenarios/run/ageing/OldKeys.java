package io.minos.scenarios.run.ageing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.facts.AgedStore;
import io.minos.checker.check.facts.Padding;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.Value;
import io.minos.checker.workload.shape.ValueEncoding;
import io.minos.scenarios.cluster.ProcessIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests that have aged a store, and the contents that they leave. A run from a kept state begins its history
 * with them, as a segment of a long run does with its handover, so every check sees the old keys' whole past.
 * Thread-safe.
 */
final class OldKeys implements Recorder {
    static final String PREFIX = AgedStore.PREFIX;

    private static final String UNRECORDED = "aged-probe";

    private final List<Event> events = new ArrayList<>();
    /** By key, the last acknowledged value; empty after a deletion. */
    private final Map<String, Optional<String>> values = new TreeMap<>();
    /** The keys with a write that may still take effect. */
    private final Set<String> uncertain = new HashSet<>();

    private long lastNumber;

    /** Returns the requests of these events. */
    static List<Action> requests(List<Event> events) {
        return events.stream()
                .filter(event -> event.type() == Event.Type.INVOKE)
                .map(Event::said)
                .filter(Action.class::isInstance)
                .map(Action.class::cast)
                .toList();
    }

    /** Records earlier events in a history, under new names of processes. */
    static void replay(List<Event> events, Recorder recorder, ProcessIds ids) {
        Map<String, String> processes = new HashMap<>(Map.of(Event.RUNNER, Event.RUNNER));
        for (Event event : events) {
            recorder.record(
                    processes.computeIfAbsent(event.process(), any -> ids.next()),
                    event.node(),
                    event.type(),
                    event.f(),
                    event.said(),
                    event.error(),
                    event.facts());
        }
    }

    /** Notes a write to the {@link #probeKey}, which may have made a revision and is not in the history. */
    static void recordProbe(Recorder recorder) {
        recorder.record(Event.RUNNER, null, Event.Type.INFO, Padding.BEGINS, Padding.beginning(UNRECORDED), null, null);
        recorder.record(
                Event.RUNNER, null, Event.Type.INFO, Padding.ENDS, Padding.ending(UNRECORDED, 0, 1), null, null);
    }

    /** Returns the key on which sizes of values are tried. No run reads it. */
    static String probeKey() {
        return UNRECORDED;
    }

    @Override
    public Event record(
            String process,
            @Nullable String node,
            Event.Type type,
            String f,
            @Nullable Value value,
            @Nullable String error,
            Event.@Nullable Facts facts) {
        var event = new Event(0, 0, process, node, type, f, value, error, facts);
        observe(event);
        return event;
    }

    /** Takes an event of the history. Those that a later run does not need are passed over. */
    synchronized void observe(Event event) {
        if (event.f().equals(Padding.BEGINS) || event.f().equals(Padding.ENDS)) events.add(event);
        if (!(event.said() instanceof Action action)) return;
        events.add(event);
        if (!action.firstKey().startsWith(PREFIX) || action.readOnly()) return;
        if (event.type() == Event.Type.INVOKE) {
            lastNumber++;
        } else if (event.type() == Event.Type.INFO) {
            uncertain.add(action.firstKey());
        } else if (event.type() == Event.Type.OK) {
            values.put(
                    action.firstKey(),
                    action instanceof Action.Write write ? Optional.of(write.value()) : Optional.empty());
        }
    }

    synchronized List<Event> events() {
        return List.copyOf(events);
    }

    /** Forgets all requests but those for the old keys and the compactions, once a run has used other keys. */
    synchronized void forgetOthers() {
        events.removeIf(event -> !(event.said() instanceof Action action)
                || !(action instanceof Action.Compact || action.firstKey().startsWith(PREFIX)));
    }

    /** Accounts for the revisions that lie between those of these requests, and that a run's load has made. */
    synchronized void allowForRevisionsOfOthers() {
        List<Event> requests = events();
        long last = requests.stream()
                .map(Event::facts)
                .filter(Objects::nonNull)
                .mapToLong(Event.Facts::revision)
                .max()
                .orElse(0);
        if (last == 0) return;
        events.clear();
        record(Event.RUNNER, null, Event.Type.INFO, Padding.BEGINS, Padding.beginning(UNRECORDED), null, null);
        events.addAll(requests);
        // They are all made by now, so none of them can explain a gap in the run that follows.
        record(Event.RUNNER, null, Event.Type.INFO, Padding.ENDS, Padding.ending(UNRECORDED, last, 0), null, null);
    }

    /** Returns a number above those of all values that were sent. */
    synchronized long unusedNumber() {
        return lastNumber + 1;
    }

    synchronized boolean isUncertain(String key) {
        return uncertain.contains(key);
    }

    synchronized Optional<String> value(String key) {
        return values.getOrDefault(key, Optional.empty());
    }

    /** Returns the keys below a prefix that a read shows otherwise than they were left. */
    synchronized List<String> differences(String prefix, List<Kv> shown) {
        Map<String, String> found = new TreeMap<>();
        shown.forEach(kv -> found.put(kv.key(), kv.value()));
        return Stream.concat(found.keySet().stream(), values.keySet().stream().filter(key -> key.startsWith(prefix)))
                .distinct()
                .filter(key -> !uncertain.contains(key))
                .filter(key -> !value(key).equals(Optional.ofNullable(found.get(key))))
                .toList();
    }

    /** Returns the figures of the event {@code aged}. */
    synchronized ObjectNode figures() {
        List<Action> done = events.stream()
                .filter(event -> event.type() == Event.Type.OK)
                .map(Event::said)
                .filter(Action.class::isInstance)
                .map(Action.class::cast)
                .toList();
        List<String> live = values.values().stream().flatMap(Optional::stream).toList();
        return JsonNodeFactory.instance
                .objectNode()
                .put("keys", live.size())
                .put("deletedKeys", values.size() - live.size())
                .put("liveBytes", live.stream().mapToLong(OldKeys::bytes).sum())
                .put(
                        "writtenBytes",
                        done.stream()
                                .mapToLong(action -> action instanceof Action.Write write ? bytes(write.value()) : 0)
                                .sum())
                .put(
                        "compactions",
                        done.stream().filter(Action.Compact.class::isInstance).count());
    }

    synchronized boolean isEmpty() {
        return values.isEmpty();
    }

    /** Returns the size of a value as the store gets it. */
    static long bytes(String value) {
        return ValueEncoding.formOf(value)
                .filter(form -> form.endsWith("B"))
                .map(form -> Long.valueOf(form.replace("B", "")))
                .orElse((long) value.length());
    }
}

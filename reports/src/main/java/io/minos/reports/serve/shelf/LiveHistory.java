package io.minos.reports.serve.shelf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.GrowingHistory;
import io.minos.reports.series.Call;
import io.minos.reports.series.Pairing;
import io.minos.reports.serve.shelf.Progress.Fault;
import io.minos.reports.serve.shelf.Progress.Note;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;

/** Follows a run by its history. Each line is read once, and little is kept of it. */
final class LiveHistory {
    private static final int NOTES_MAX = 12;
    private static final int SECONDS_SHOWN = 60;
    private static final long SECOND = 1_000_000_000;

    private final GrowingHistory history;
    private final Pairing calls = new Pairing(this::ended);
    private final Map<String, Fault> faults = new LinkedHashMap<>();
    private final Deque<Note> notes = new ArrayDeque<>();
    private final Map<Long, Long> okBySecond = new LinkedHashMap<>();
    private Subject subject = Subject.of(name -> "");
    private String phase = "";
    private String leader = "";
    private long loadNanos = -1;
    private long ok;
    private long fail;
    private long info;

    LiveHistory(Path file) {
        history = new GrowingHistory(file);
    }

    /** @throws io.minos.checker.history.HarnessFailure it is no history */
    synchronized Progress readOn() {
        history.readOn(this::event);
        long now = calls.lastNanos();
        List<Long> seconds = LongStream.range(Math.max(0, now / SECOND - SECONDS_SHOWN), now / SECOND)
                .mapToObj(second -> okBySecond.getOrDefault(second, 0L))
                .toList();
        okBySecond.keySet().removeIf(second -> second < now / SECOND - SECONDS_SHOWN);
        return new Progress(
                subject,
                phase,
                now,
                loadNanos,
                ok,
                fail,
                info,
                leader,
                seconds,
                List.copyOf(faults.values()),
                List.copyOf(notes));
    }

    private void event(Event event) {
        calls.accept(event);
        if (event.process().equals(Event.RUNNER) || event.process().equals(Event.NEMESIS)) {
            JsonNode value = event.value();
            note(event.f(), value == null ? MissingNode.getInstance() : value, event.timeNanos());
        }
    }

    private void ended(Call call) {
        if (call.invocation().f().equals(F.WATCH)) {
            return; // it lasts as long as one listens
        }
        switch (call.outcome()) {
            case OK -> {
                ok++;
                okBySecond.merge(call.endNanos() / SECOND, 1L, Long::sum);
            }
            case FAIL -> fail++;
            default -> info++;
        }
    }

    private void note(String f, JsonNode value, long nanos) {
        switch (f) {
            case F.RUN -> subject = Subject.of(name -> value.path(name).asText(""));
            case F.PHASE -> {
                phase = value.path("name").asText();
                loadNanos = phase.equals("load") ? nanos : loadNanos;
                say(nanos, "Phase: " + phase);
            }
            case F.LEADER -> {
                leader = value.path("node").asText()
                        + (value.has("term") ? " in term " + value.path("term").asText() : "");
                say(nanos, "Leader: " + leader);
            }
            case F.NODE_STATE ->
                say(
                        nanos,
                        (value.path("node").asText() + " " + value.path("state").asText() + " "
                                        + value.path("detail").asText())
                                .strip());
            case F.FAULT_INJECT -> {
                String target = StreamSupport.stream(value.path("target").spliterator(), false)
                        .map(JsonNode::asText)
                        .collect(Collectors.joining(", "));
                Fault fault = new Fault(
                        value.path("id").asText(),
                        value.path("kind").asText() + (target.isEmpty() ? "" : " of " + target),
                        nanos);
                faults.put(fault.id(), fault);
                say(nanos, "Fault " + fault.id() + " begins: " + fault.says());
            }
            case F.FAULT_HEALED -> {
                faults.remove(value.path("id").asText());
                say(
                        nanos,
                        "Fault " + value.path("id").asText() + " ends"
                                + (value.path("effective").asBoolean() ? "" : "; no evidence that it took effect"));
            }
            case F.FAIL_FAST ->
                say(
                        nanos,
                        value.has("reason")
                                ? "A violation was seen: "
                                        + value.path("reason").asText()
                                : "Checking during the run has stopped: "
                                        + value.path("gaveUp").asText());
            default -> {
                // the judge's
            }
        }
    }

    private void say(long nanos, String says) {
        notes.addFirst(new Note(nanos, says));
        if (notes.size() > NOTES_MAX) {
            notes.removeLast();
        }
    }
}

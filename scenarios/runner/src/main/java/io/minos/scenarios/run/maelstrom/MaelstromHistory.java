package io.minos.scenarios.run.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.Value;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.client.CallError;
import io.minos.scenarios.run.maelstrom.workload.Request;
import io.minos.scenarios.run.maelstrom.workload.Workload;
import io.minos.scenarios.run.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The history of a Maelstrom run, decoded. As stored, an invocation's value is {@code {"request": body}} and a
 * completion's is {@code {"response": body}}; a timeout has none.
 *
 * @param recording the operations, for the workload's model
 * @param history the same events with their values in words, for reports
 */
public record MaelstromHistory(Recording recording, History history) {
    /** The fact of the run event that names the workload. Only histories with whole responses have it. */
    public static final String WORKLOAD = "workload";
    /** The value of the fact {@link Recording#RECORDED_AS}. */
    public static final String RECORDED_AS = "maelstrom";

    static final String REQUEST = "request";
    static final String RESPONSE = "response";
    static final String FINAL_PHASE = "final";

    /** Returns whether the run event is that of a Maelstrom run that can be judged again. */
    public static boolean isDescribedBy(JsonNode run) {
        return run.path(Recording.RECORDED_AS).asText().equals(RECORDED_AS) && run.has(WORKLOAD);
    }

    /**
     * Decodes the events of a stored history by the workload that their run event names.
     *
     * @throws HarnessFailure one line, if they are not those of a Maelstrom run
     */
    public static MaelstromHistory of(String file, List<Event> events) {
        String name =
                events.isEmpty() ? "" : value(events.get(0)).path(WORKLOAD).asText();
        Workload workload = Workloads.named(name)
                .orElseThrow(() -> new HarnessFailure(
                        file + " is not a history of a Maelstrom run: there is no workload \"" + name + "\"."));
        return of(file, events, workload);
    }

    static MaelstromHistory of(String file, List<Event> events, Workload workload) {
        List<Recorded> operations = new ArrayList<>();
        List<Event> inWords = new ArrayList<>();
        Map<String, Invoked> open = new HashMap<>();
        boolean finalPhase = false;
        for (Event event : events) {
            if (event.process().equals(Event.RUNNER) || event.process().equals(Event.NEMESIS)) {
                finalPhase |= event.f().equals(F.PHASE)
                        && value(event).path("name").asText().equals(FINAL_PHASE);
                inWords.add(event);
                continue;
            }
            boolean invokes = event.type() == Event.Type.INVOKE;
            if (invokes) open.put(event.process(), new Invoked(event, request(file, event, workload), finalPhase));
            Invoked invoked = invokes ? open.get(event.process()) : open.remove(event.process());
            // History.of refuses a completion without an invocation.
            Recorded operation = invoked == null ? null : invoked.completedBy(invokes ? null : event);
            if (operation != null && !invokes) operations.add(operation);
            Value words = new Action.Other(TextNode.valueOf(operation == null ? "" : operation.words()));
            inWords.add(new Event(
                    event.index(),
                    event.timeNanos(),
                    event.process(),
                    event.node(),
                    event.type(),
                    event.f(),
                    words,
                    event.error(),
                    null));
        }
        History history = History.of(inWords);
        open.values().forEach(invoked -> operations.add(invoked.completedBy(null)));
        operations.sort(Comparator.comparingLong(Recorded::index));
        List<String> nodes = new ArrayList<>();
        history.run().path("nodes").forEach(node -> nodes.add(node.asText()));
        boolean cutOff = history.run().has(HistoryReader.CUT_OFF_LINE);
        List<String> remarks = cutOff ? List.of("its last line is truncated and was skipped") : List.of();
        // As in Jepsen's logs, a failed cas is an answer if its error says that the compare failed.
        return new MaelstromHistory(new Recording(file, Format.JEPSEN_LOG, operations, remarks, nodes), history);
    }

    private static Request request(String file, Event invocation, Workload workload) {
        try {
            if (value(invocation).path(REQUEST) instanceof ObjectNode body) return workload.request(body);
            throw new IllegalArgumentException("it has no request");
        } catch (IllegalArgumentException e) {
            throw new HarnessFailure(file + " operation #" + invocation.index() + ": " + e.getMessage() + ".", e);
        }
    }

    private static JsonNode value(Event event) {
        JsonNode value = event.value();
        return value == null ? MissingNode.getInstance() : value;
    }

    private record Invoked(Event invocation, Request request, boolean finalPhase) {
        /** @param completion null: there is none, so the operation is indeterminate */
        Recorded completedBy(@Nullable Event completion) {
            if (completion == null) return operation(invocation, Event.Type.INFO, Datum.NIL, null, null);
            JsonNode response = value(completion).path(RESPONSE);
            if (completion.type() != Event.Type.OK) {
                CallError error = response.path("type").asText().equals("error") ? ErrorCode.of(response) : null;
                Event.Type outcome = error == null || error.definite() ? completion.type() : Event.Type.INFO;
                return operation(
                        completion, outcome, Datum.NIL, error == null ? completion.error() : error.name(), null);
            }
            try {
                return operation(completion, Event.Type.OK, request.completion(response), null, null);
            } catch (IllegalArgumentException e) {
                return operation(completion, Event.Type.OK, Datum.of(response.toString()), null, e.getMessage());
            }
        }

        private Recorded operation(
                Event end, Event.Type outcome, Datum answered, @Nullable String error, @Nullable String malformed) {
            return new Recorded(
                    invocation.index(),
                    0,
                    invocation.process(),
                    request.f(),
                    request.key(),
                    request.asked(),
                    answered,
                    outcome,
                    error == null ? Datum.NIL : Datum.of(error),
                    invocation.index(),
                    outcome == Event.Type.INFO ? Recorded.NEVER : end.index(),
                    invocation.timeNanos(),
                    end.timeNanos(),
                    invocation.node(),
                    finalPhase,
                    malformed);
        }
    }
}

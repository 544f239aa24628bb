package io.minos.scenarios.maelstrom.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.Value;
import io.minos.client.CallError;
import io.minos.scenarios.maelstrom.ErrorCode;
import io.minos.scenarios.maelstrom.workload.Request;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All that happened, in one order, with the body of each request and response: see {@link MaelstromHistory}. Thread-safe. */
final class Journal implements Recorder {
    private final long startedNanos = System.nanoTime();
    private final List<Event> events = new ArrayList<>();

    /** @param run what the history says of itself */
    Journal(ObjectNode run) {
        record(Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null);
    }

    /** Since the run began. */
    long nanos() {
        return System.nanoTime() - startedNanos;
    }

    @Override
    public synchronized Event record(String process, @Nullable String node, Event.Type type, String f, @Nullable Value value, @Nullable String error, Event.@Nullable Facts facts) {
        Event event = new Event(events.size(), nanos(), process, node, type, f, value, error, facts);
        events.add(event);
        return event;
    }

    /** To be called before anything is sent. */
    Event asks(String process, String node, Request request) {
        return record(process, node, Event.Type.INVOKE, request.f(), field(MaelstromHistory.REQUEST, request.body()), null, null);
    }

    /**
     * To be called when the answer has come, and before the client goes on.
     *
     * @param response null: none came in time
     * @return the outcome
     */
    Event.Type told(Event asked, Request request, @Nullable ObjectNode response) {
        if (response == null) {
            return record(asked.process(), asked.node(), Event.Type.INFO, request.f(), (Value) null, ErrorCode.TIMEOUT.text(), null).type();
        }
        CallError error = response.path("type").asText().equals("error") && !request.findsNothing(response) ? ErrorCode.of(response) : null;
        Event.Type type = error == null ? Event.Type.OK : error.definite() ? Event.Type.FAIL : Event.Type.INFO;
        // The ids have paired it with its request, and say nothing else.
        ObjectNode content = JsonNodeFactory.instance.objectNode().setAll(response);
        content.remove(List.of("msg_id", "in_reply_to"));
        return record(asked.process(), asked.node(), type, request.f(), field(MaelstromHistory.RESPONSE, content), error == null ? null : error.name(), null).type();
    }

    private static Value field(String name, ObjectNode body) {
        return new Value.Json(JsonNodeFactory.instance.objectNode().set(name, body));
    }

    synchronized List<Event> events() {
        return List.copyOf(events);
    }
}

package io.minos.scenarios.run.maelstrom;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.Value;
import io.minos.client.CallError;
import io.minos.scenarios.run.maelstrom.workload.Request;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records requests and responses with their whole bodies, as {@link MaelstromHistory} decodes them. Thread-safe. */
public record Journal(Recorder recorder) {
    /** The error of a request that was not sent, because its node was dead or had not been initialised again. */
    public static final String NODE_DOWN = "node-down";

    /** To be called before anything is sent. */
    public Event asks(String process, String node, Request request) {
        return recorder.record(
                process,
                node,
                Event.Type.INVOKE,
                request.f(),
                field(MaelstromHistory.REQUEST, request.body()),
                null,
                null);
    }

    /**
     * To be called when the answer has come, and before the client goes on.
     *
     * @param response null: none came in time
     * @return the outcome
     */
    public Event.Type told(Event asked, Request request, @Nullable ObjectNode response) {
        if (response == null) {
            return recorder.record(
                            asked.process(),
                            asked.node(),
                            Event.Type.INFO,
                            request.f(),
                            (Value) null,
                            ErrorCode.TIMEOUT.text(),
                            null)
                    .type();
        }
        CallError error = response.path("type").asText().equals("error") && !request.findsNothing(response)
                ? ErrorCode.of(response)
                : null;
        Event.Type type = error == null ? Event.Type.OK : error.definite() ? Event.Type.FAIL : Event.Type.INFO;
        // The ids have paired it with its request, and say nothing else.
        ObjectNode content = JsonNodeFactory.instance.objectNode().setAll(response);
        content.remove(List.of("msg_id", "in_reply_to"));
        return recorder.record(
                        asked.process(),
                        asked.node(),
                        type,
                        request.f(),
                        field(MaelstromHistory.RESPONSE, content),
                        error == null ? null : error.name(),
                        null)
                .type();
    }

    /** Completes a request that was not sent. */
    public Event.Type refused(Event asked) {
        return recorder.record(asked.process(), asked.node(), Event.Type.FAIL, asked.f(), (Value) null, NODE_DOWN, null)
                .type();
    }

    private static Value field(String name, ObjectNode body) {
        return new Value.Json(JsonNodeFactory.instance.objectNode().set(name, body));
    }
}

package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.ArgumentDraw;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.judge.custom.JepsenTerms;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.util.Map;

/** Sends an operation of a user's workload, or of a queue or a log, as a message of its own name. */
record CustomRequests(Conversation adapter) {
    private static final String VALUE = "value";

    CustomAction perform(CustomAction request) throws Unanswered {
        JsonNode value = request.request() instanceof ArgumentDraw draw ? arguments(request, draw) : request.value();
        if (request.name().equals(ArgumentDraw.REQUEST)) return request.answered(value);
        try {
            return request.answered(
                    adapter.ask(body(request.name(), request).set(VALUE, value)).get(VALUE));
        } catch (Unanswered e) {
            if (!JepsenTerms.REFUSALS.contains(e.error().name())) throw e;
            return request.answered(Map.of(JepsenTerms.REFUSAL, e.error().name()));
        }
    }

    private JsonNode arguments(CustomAction request, ArgumentDraw draw) throws Unanswered {
        ObjectNode body = body(ArgumentDraw.REQUEST, request)
                .put("f", draw.f())
                .put("seed", draw.seed())
                .put("number", draw.number());
        return CustomJson.of(adapter.askUnless(body, ErrorCode.NOT_SUPPORTED).map(drawn -> drawn.get(VALUE)));
    }

    private static ObjectNode body(String type, CustomAction request) {
        return Message.body(type).put("workload", request.workload()).put("key", request.key());
    }
}

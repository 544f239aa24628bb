package io.minos.scenarios.scenario.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.client.CallError;
import java.util.Arrays;
import java.util.Locale;

/** What the code of an error means. One that is not here, such as a program's own from 1000 on, says nothing of what became of the request. */
public enum ErrorCode {
    TIMEOUT(0, false),
    NODE_NOT_FOUND(1, true),
    NOT_SUPPORTED(10, true),
    TEMPORARILY_UNAVAILABLE(11, true),
    MALFORMED_REQUEST(12, true),
    CRASH(13, false),
    ABORT(14, true),
    KEY_DOES_NOT_EXIST(20, true),
    KEY_ALREADY_EXISTS(21, true),
    PRECONDITION_FAILED(22, true),
    TXN_CONFLICT(30, true);

    private static final String TYPE = "error";

    private final int code;
    private final boolean definite;

    ErrorCode(int code, boolean definite) {
        this.code = code;
        this.definite = definite;
    }

    /** As Maelstrom calls it: {@code key-does-not-exist}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean is(CallError error) {
        return error.name().equals(text());
    }

    /** The body of an answer that says so. */
    public ObjectNode answer(String text) {
        return Message.body(TYPE).put("code", code).put("text", text);
    }

    public static boolean isError(Message answer) {
        return answer.type().equals(TYPE);
    }

    /** What an answer of type {@code error} says. */
    public static CallError of(Message answer) {
        return of(answer.body());
    }

    /** The same, of its body. */
    public static CallError of(JsonNode body) {
        String detail = body.path("text").asText();
        int code = body.path("code").asInt(CRASH.code);
        return Arrays.stream(values())
                .filter(known -> known.code == code)
                .findFirst()
                .map(known -> new CallError(known.text(), known.definite, detail))
                .orElseGet(() -> new CallError("error-" + code, false, detail));
    }
}

package io.minos.checker.history.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;

/**
 * The typed fields of a {@code node-state} event for a process that has exited.
 *
 * @param requested whether Minos ended the process
 * @param status as a shell reports it, so 128 and the number of a signal
 * @param signal such as {@code SIGKILL}; empty if the status stands for none
 */
public record ExitFacts(boolean requested, int status, String signal) {

    private static final Map<Integer, String> SIGNALS = Map.of(
            132, "SIGILL", 134, "SIGABRT", 135, "SIGBUS", 136, "SIGFPE", 137, "SIGKILL", 139, "SIGSEGV", 143,
            "SIGTERM");

    public static ExitFacts of(boolean requested, int status) {
        return new ExitFacts(requested, status, SIGNALS.getOrDefault(status, ""));
    }

    /** Adds the state, these fields, and a {@code detail} that says the same to people and to earlier versions. */
    public ObjectNode writeTo(ObjectNode state) {
        state.put("state", "exited")
                .put("detail", (requested ? "wanted" : "unexpected") + ", exit status " + status)
                .put("requested", requested)
                .put("status", status);
        return signal.isEmpty() ? state : state.put("signal", signal);
    }

    /** Adds the fields for the end of a node that is no process, and so has no status. */
    public static ObjectNode writeWithoutStatus(ObjectNode state) {
        return state.put("state", "exited").putNull("status");
    }

    static Optional<ExitFacts> read(JsonNode state) {
        if (!state.has("status")) return OlderHistories.exit(state);
        return state.get("status").isNull()
                ? Optional.empty()
                : Optional.of(new ExitFacts(
                        state.path("requested").asBoolean(),
                        state.path("status").asInt(),
                        state.path("signal").asText("")));
    }
}

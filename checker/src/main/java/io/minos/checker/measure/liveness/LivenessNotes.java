package io.minos.checker.measure.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.Recorder;
import io.minos.checker.measure.logs.ThreadDump;
import java.util.List;

/** The names of the runner's events about liveness and resources. docs/reference/history.md has their fields. */
public final class LivenessNotes {

    /** From now on, these nodes have to serve without the others. */
    public static final String MAJORITY = "majority";
    /** A member has run for long without catching up. */
    public static final String STUCK_MEMBER = "stuck-member";
    /** How short of processor time the machine was during an outage. */
    public static final String PROCESSORS = "processors";

    public static final String STACK_DUMP = ThreadDump.EVENT;
    public static final String RESOURCES = "resources";
    /** How the memory of the healthy nodes grew while others were stalled. */
    public static final String STALL_MEMORY = "stall-memory";

    private LivenessNotes() {}

    public static void record(Recorder recorder, String f, ObjectNode value) {
        recorder.record(Event.RUNNER, null, Event.Type.INFO, f, value, null, null);
    }

    static JsonNode value(Event note) {
        JsonNode value = note.value();
        return value == null ? JsonNodeFactory.instance.objectNode() : value;
    }

    static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}

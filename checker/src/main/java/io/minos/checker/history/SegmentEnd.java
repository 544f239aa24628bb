package io.minos.checker.history;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The value of the note {@link F#SEGMENT_END}.
 *
 * @param kept the long-lived keys, as earlier segments wrote them
 * @param seen those that each node showed; a node that did not respond is absent
 * @param usage by node; a node that could not be measured is absent
 * @param driverHeapBytes what Minos's own heap held after a garbage collection
 * @param problem why no further segment could begin; empty if there was no such reason
 */
public record SegmentEnd(
        List<Kv> kept, Map<String, List<Kv>> seen, Map<String, Usage> usage, long driverHeapBytes, String problem) {
    /** The field of the run event with the number of this segment, from 1. */
    public static final String SEGMENT = "segment";
    /** The field of the run event with the number of segments that were planned. */
    public static final String SEGMENTS = "segments";

    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));

    /** @param memoryBytes resident, without mapped files */
    public record Usage(long memoryBytes, long diskBytes) {}

    /**
     * Returns the history's note; empty if it is no segment, or one that was cut off.
     *
     * @throws HarnessFailure if the note is malformed
     */
    public static Optional<SegmentEnd> of(History history) {
        return history.notes(F.SEGMENT_END).stream().findFirst().map(note -> {
            try {
                return JSON.convertValue(note.value(), SegmentEnd.class);
            } catch (IllegalArgumentException e) {
                throw new HarnessFailure(
                        "The history is malformed at event #" + note.index() + " (" + F.SEGMENT_END + ").", e);
            }
        });
    }

    /** Returns whether the history's nodes were already running when it began. */
    public static boolean continues(History history) {
        return history.run().path(SEGMENT).asInt() > 1;
    }

    public void recordIn(Recorder recorder) {
        JsonNode value = JSON.valueToTree(this);
        recorder.record(Event.RUNNER, null, Event.Type.INFO, F.SEGMENT_END, value, null, null);
    }
}

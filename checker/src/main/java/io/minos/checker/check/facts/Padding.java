package io.minos.checker.check.facts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * The writes with which an episode has filled the store. The history has only their number, in an event after the last.
 *
 * @param from the index of the event before the first write
 * @param to the index of the event after the last; {@link Operation#NEVER} if there is none, as in older histories
 * @param acknowledged how many writes took effect between the two events
 * @param indeterminate how many may take effect at any time after the first event
 */
public record Padding(String key, long from, long to, long acknowledged, long indeterminate) {

    /** The event before the first write. */
    public static final String BEGINS = "padding";
    /** The event after the last write. */
    public static final String ENDS = "padded";

    private static final String KEY = "key";
    private static final String ACKNOWLEDGED = "acknowledged";
    private static final String INDETERMINATE = "indeterminate";

    /** Returns the value of the event {@link #BEGINS}. */
    public static JsonNode beginning(String key) {
        return JsonNodeFactory.instance.objectNode().put(KEY, key);
    }

    /** Returns the value of the event {@link #ENDS}. */
    public static JsonNode ending(String key, long acknowledged, long indeterminate) {
        return JsonNodeFactory.instance
                .objectNode()
                .put(KEY, key)
                .put(ACKNOWLEDGED, acknowledged)
                .put(INDETERMINATE, indeterminate);
    }

    /** Returns the paddings in order. One whose first event is missing began in an earlier segment. */
    public static List<Padding> of(History history) {
        List<Padding> all = new ArrayList<>();
        for (Event note : history.notes()) {
            if (!note.f().equals(BEGINS) && !note.f().equals(ENDS)) {
                continue;
            }
            JsonNode value = note.value() == null ? JsonNodeFactory.instance.objectNode() : note.value();
            String key = value.path(KEY).asText();
            if (note.f().equals(BEGINS)) {
                all.add(new Padding(key, note.index(), Operation.NEVER, 0, 0));
            } else {
                long from = all.isEmpty() || all.get(all.size() - 1).isCounted()
                        ? -1
                        : all.remove(all.size() - 1).from();
                all.add(new Padding(
                        key,
                        from,
                        note.index(),
                        value.path(ACKNOWLEDGED).asLong(),
                        value.path(INDETERMINATE).asLong()));
            }
        }
        return all;
    }

    /** Returns whether the number of writes is known. */
    public boolean isCounted() {
        return to != Operation.NEVER;
    }
}

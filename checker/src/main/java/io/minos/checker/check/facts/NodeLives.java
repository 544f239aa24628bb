package io.minos.checker.check.facts;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Says in which life of its node, from one start or exit to the next, an operation was answered. */
public final class NodeLives {
    private final Map<String, List<Event>> changes = new HashMap<>();

    public static NodeLives of(History history) {
        return history.derived(NodeLives.class, NodeLives::new);
    }

    private NodeLives(History history) {
        for (Event note : history.notes(F.NODE_STATE)) {
            if (note.value() != null) {
                changes.computeIfAbsent(note.value().path("node").asText(), absent -> new ArrayList<>())
                        .add(note);
            }
        }
    }

    /** Returns a name that all answered operations of one life share. One that overlaps a restart has its own. */
    public String of(Operation operation) {
        List<Event> ofNode = changes.getOrDefault(operation.node(), List.of());
        int before = Sorted.firstNotBelow(operation.index(), ofNode, Event::index);
        boolean overlaps = before != Sorted.firstNotBelow(operation.completed(), ofNode, Event::index);
        return overlaps ? "#" + operation.index() : operation.node() + "/" + before;
    }
}

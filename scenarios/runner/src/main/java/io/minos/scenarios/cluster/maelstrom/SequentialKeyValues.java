package io.minos.scenarios.cluster.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * {@code seq-kv}: all changes are in one order, and each client sees them in that order, but may be behind. Who changes something has seen
 * all there is.
 */
final class SequentialKeyValues implements Service {
    private record Change(JsonNode key, JsonNode value) {}

    /** What one client has seen. */
    private static final class View {
        private final KeyValues values = new KeyValues();
        private int seen;
    }

    private final SplittableRandom random;
    private final List<Change> changes = new ArrayList<>();
    private final Map<String, View> views = new HashMap<>();

    SequentialKeyValues(SplittableRandom random) {
        this.random = random;
    }

    @Override
    public ObjectNode answer(String client, ObjectNode request) {
        View view = views.computeIfAbsent(client, first -> new View());
        advance(view, view.seen + random.nextInt(changes.size() - view.seen + 1));
        if (!view.values.changedBy(request)) {
            return view.values.take(request);
        }
        advance(view, changes.size());
        boolean changed = view.values.changedBy(request);
        ObjectNode answer = view.values.take(request);
        if (changed) {
            JsonNode key = request.path("key");
            changes.add(new Change(key, view.values.get(key)));
            view.seen++;
        }
        return answer;
    }

    private void advance(View view, int to) {
        changes.subList(view.seen, to).forEach(change -> view.values.put(change.key(), change.value()));
        view.seen = to;
    }
}

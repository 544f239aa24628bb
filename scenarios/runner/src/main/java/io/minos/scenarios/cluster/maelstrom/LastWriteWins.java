package io.minos.scenarios.cluster.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** {@code lww-kv}: copies that answer by themselves, and sometimes compare notes: of two values of a key, the later one stays. */
final class LastWriteWins implements Service {
    private static final int COPIES = 5;
    private static final int COMPARE_ONE_IN = 5;

    private record Dated(long time, JsonNode value) {}

    private static final class Copy {
        private final KeyValues values = new KeyValues();
        private final Map<JsonNode, Dated> dated = new HashMap<>();

        void learn(JsonNode key, Dated other) {
            Dated own = dated.get(key);
            if (own == null || own.time() < other.time()) {
                dated.put(key, other);
                values.put(key, other.value());
            }
        }
    }

    private final SplittableRandom random;
    private final List<Copy> copies = Stream.generate(Copy::new).limit(COPIES).toList();
    private long time;

    LastWriteWins(SplittableRandom random) {
        this.random = random;
    }

    @Override
    public ObjectNode answer(String client, ObjectNode request) {
        Copy copy = copies.get(random.nextInt(COPIES));
        if (random.nextInt(COMPARE_ONE_IN) == 0) {
            Copy other = copies.get(random.nextInt(COPIES));
            Map.copyOf(other.dated).forEach(copy::learn);
            Map.copyOf(copy.dated).forEach(other::learn);
        }
        boolean changes = copy.values.changedBy(request);
        ObjectNode answer = copy.values.take(request);
        if (changes) {
            JsonNode key = request.path("key");
            copy.dated.put(key, new Dated(++time, copy.values.get(key)));
        }
        return answer;
    }
}

package io.minos.checker.judge.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.workload.HistoryChecker.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Falsifies results and keeps their types. A model or a checker that notices none of this checks nothing. */
final class Corruptions {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final long OFFSET = 1_000_003;

    private Corruptions() {}

    /** Returns another value of the same shape. */
    static JsonNode changed(JsonNode value) {
        return changed(value, OFFSET);
    }

    private static JsonNode changed(JsonNode value, long offset) {
        if (value.isNumber()) return JSON.numberNode(value.longValue() + offset);
        if (value.isBoolean()) return JSON.booleanNode(!value.booleanValue());
        if (value.isTextual()) return JSON.textNode(value.textValue() + OFFSET);
        if (value.isEmpty()) return value.isArray() ? JSON.arrayNode().add(offset) : JSON.numberNode(offset);
        if (value.isArray()) {
            return JSON.arrayNode()
                    .addAll(value.valueStream().map(one -> changed(one, offset)).toList());
        }
        ObjectNode object = JSON.objectNode();
        value.forEachEntry((name, field) -> object.set(name, changed(field, offset)));
        return object;
    }

    /**
     * Returns copies of a history with results that are too high, too low, repeated or in reverse order. Each copy is
     * made when it is needed.
     *
     * @param names the name of each entry's operation. Only operations of one name exchange their results.
     */
    static <O> Stream<List<Entry<O>>> of(List<Entry<O>> history, List<String> names) {
        Map<String, List<Integer>> answered = IntStream.range(0, history.size())
                .filter(i -> history.get(i).ok())
                .boxed()
                .collect(Collectors.groupingBy(names::get, TreeMap::new, Collectors.toList()));
        List<BiFunction<List<JsonNode>, Integer, JsonNode>> ways = List.of(
                (results, i) -> results.get(0),
                (results, i) -> changed(results.get(i), OFFSET),
                (results, i) -> changed(results.get(i), -OFFSET),
                (results, i) -> results.get(results.size() - 1 - i),
                (results, i) -> results.get(i - i % 2));
        return ways.stream()
                .flatMap(way -> answered.values().stream().map(places -> {
                    List<JsonNode> results = places.stream()
                            .map(place -> history.get(place).result())
                            .toList();
                    List<Entry<O>> copy = new ArrayList<>(history);
                    for (int i = 0; i < places.size(); i++) {
                        Entry<O> entry = history.get(places.get(i));
                        copy.set(places.get(i), entry.with(entry.request(), way.apply(results, i)));
                    }
                    return copy;
                }));
    }
}

package io.minos.checker.workload.shape.draw;

import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One prefix that has all accepted shapes of keys at once, so that a single watch or list tries them all.
 *
 * @param lookalikes other prefixes, each of which a store with one bug takes for this one
 */
public record ShapedPrefix(String text, List<String> lookalikes) {
    /** For the slash, the numbers of keys, and lookalikes that are longer. */
    private static final int SPARE_BYTES = 12;

    private static final Map<Shape, List<Map.Entry<String, String>>> CONFUSED = Map.of(
            Shape.SIMILAR_KEYS, List.of(Map.entry("Q", "q"), Map.entry("_", "-")),
            Shape.TEXT_KEYS,
                    List.of(Map.entry("%41", "A"), Map.entry(" ", "+"), Map.entry(".", "x"), Map.entry("*", "x")),
            Shape.UNICODE_KEYS, List.of(Map.entry("é", "e\u0301"), Map.entry("世", "界")));

    public static ShapedPrefix below(String parent, Shapes shapes) {
        List<Map.Entry<String, String>> parts = Shape.OF_KEYS.stream()
                .filter(shapes::has)
                .flatMap(shape -> CONFUSED.get(shape).stream())
                .toList();
        String odd = parts.stream().map(Map.Entry::getKey).collect(Collectors.joining("", "p", ""));
        int room = shapes.keyBytes() - SPARE_BYTES - (parent + odd).getBytes(StandardCharsets.UTF_8).length;
        String name = odd + "p".repeat(Math.max(1, room));
        Stream<String> others = Stream.concat(
                Stream.of(name + "0", name.substring(0, name.length() - 1)),
                parts.stream().map(part -> name.replace(part.getKey(), part.getValue())));
        return new ShapedPrefix(
                parent + name + "/", others.map(other -> parent + other + "/").toList());
    }

    /** Deals the lookalikes in turn. */
    String lookalike(int turn) {
        return lookalikes.get(turn % lookalikes.size());
    }
}

package io.minos.checker.workload.shape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a store accepts, or what a run sends.
 *
 * @param valueBytes the size of the largest value, or 0 if values stay short
 * @param keyBytes the same for keys
 */
public record Shapes(Set<Shape> kinds, int valueBytes, int keyBytes) {
    /** The field of the run event with the shapes that the workloads draw. */
    public static final String DRAWN = "shapes";

    public static final int BYTES_MIN = 32;
    public static final Shapes NONE = new Shapes(Set.of(), 0, 0);
    /** A history has each key in full, and a response may hold several values. */
    public static final Shapes ALL = new Shapes(EnumSet.allOf(Shape.class), 1 << 20, 1 << 10);

    private static final Pattern SIZE = Pattern.compile("(\\d{1,7})(B|KiB|MiB)-(values|keys)");
    private static final List<String> UNITS = List.of("B", "KiB", "MiB");

    /** A store that declares shapes outside a profile. */
    public interface Declaring {
        Shapes accepts();
    }

    public Shapes {
        kinds = Collections.unmodifiableSet(new TreeSet<>(kinds));
    }

    /** @throws IllegalArgumentException with a message that continues the name of the field */
    public static Shapes of(List<String> words) {
        return words.stream().map(Shapes::ofWord).reduce(NONE, Shapes::or);
    }

    private static Shapes ofWord(String word) {
        Matcher size = SIZE.matcher(word);
        if (!size.matches()) {
            Shape kind = Stream.of(Shape.values())
                    .filter(one -> one.toString().equals(word))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("cannot have \"" + word + "\"; allowed are "
                            + String.join(", ", ALL.words()) + ", and other sizes"));
            return new Shapes(Set.of(kind), 0, 0);
        }
        long bytes = Long.parseLong(size.group(1)) << (10 * UNITS.indexOf(size.group(2)));
        boolean ofValues = size.group(3).equals("values");
        int max = ofValues ? ALL.valueBytes : ALL.keyBytes;
        if (bytes < BYTES_MIN || bytes > max) {
            throw new IllegalArgumentException(
                    "cannot have \"" + word + "\"; give a size from " + size(BYTES_MIN) + " to " + size(max));
        }
        return new Shapes(Set.of(), ofValues ? (int) bytes : 0, ofValues ? 0 : (int) bytes);
    }

    private static String size(int bytes) {
        int unit = Integer.numberOfTrailingZeros(bytes) / 10;
        return (bytes >> (10 * unit)) + UNITS.get(unit);
    }

    public boolean has(Shape kind) {
        return kinds.contains(kind);
    }

    public Shapes or(Shapes other) {
        return new Shapes(
                Stream.concat(kinds.stream(), other.kinds.stream()).collect(Collectors.toSet()),
                Math.max(valueBytes, other.valueBytes),
                Math.max(keyBytes, other.keyBytes));
    }

    public Shapes and(Shapes other) {
        return new Shapes(
                kinds.stream().filter(other::has).collect(Collectors.toSet()),
                Math.min(valueBytes, other.valueBytes),
                Math.min(keyBytes, other.keyBytes));
    }

    public Shapes without(Shape kind) {
        return new Shapes(kinds.stream().filter(one -> one != kind).collect(Collectors.toSet()), valueBytes, keyBytes);
    }

    /** Returns the list as files have it. */
    public List<String> words() {
        List<String> words = new ArrayList<>(kinds.stream().map(Shape::toString).toList());
        if (valueBytes > 0) words.add(size(valueBytes) + "-values");
        if (keyBytes > 0) words.add(size(keyBytes) + "-keys");
        return words;
    }

    /** Names what these shapes lack of the possible ones, for a person. */
    public List<String> missingOf(Shapes possible) {
        List<String> names = new ArrayList<>(possible.kinds.stream()
                .filter(one -> !has(one))
                .map(Shape::toString)
                .toList());
        if (valueBytes < possible.valueBytes) {
            names.add(valueBytes == 0 ? "large values" : "values above " + size(valueBytes));
        }
        if (keyBytes < possible.keyBytes) names.add(keyBytes == 0 ? "long keys" : "keys above " + size(keyBytes));
        return names;
    }
}

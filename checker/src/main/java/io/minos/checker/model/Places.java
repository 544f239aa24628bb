package io.minos.checker.model;

import io.minos.checker.model.AppendRegister.Action;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Where in the texts that were certainly read an appended value stands. A value that was appended once can only have been appended when the text
 * was what stands before it. That holds for texts that can be put together from all values in one way; others say nothing here.
 */
record Places(Map<String, Place> places) {
    static final Places NONE = new Places(Map.of());

    private record Place(String text, int from) {}

    static Places of(Collection<Action> certain, Collection<Action> perhaps) {
        Set<String> values = new HashSet<>();
        Set<String> repeated = new HashSet<>();
        for (Collection<Action> actions : List.of(certain, perhaps)) {
            for (Action action : actions) {
                String value = value(action);
                if (value != null && !value.isEmpty() && !values.add(value)) repeated.add(value);
            }
        }
        TreeSet<Integer> lengths = new TreeSet<>();
        values.forEach(value -> lengths.add(value.length()));
        Map<String, Place> places = new HashMap<>();
        for (String text : longest(certain)) {
            List<Integer> cuts = cuts(text, values, lengths);
            for (int i = 1; i < cuts.size(); i++) {
                String value = text.substring(cuts.get(i - 1), cuts.get(i));
                if (!repeated.contains(value)) places.putIfAbsent(value, new Place(text, cuts.get(i - 1)));
            }
        }
        return places.isEmpty() ? NONE : new Places(places);
    }

    private static @Nullable String value(Action action) {
        if (action instanceof Action.Put put) return put.value();
        return action instanceof Action.Append append ? append.value() : null;
    }

    /** Of texts that go on from one another the last: it has the values of all. */
    private static List<String> longest(Collection<Action> certain) {
        List<String> texts = new ArrayList<>(new TreeSet<>(certain.stream()
                .filter(Action.Get.class::isInstance)
                .map(get -> ((Action.Get) get).seen())
                .toList()));
        List<String> longest = new ArrayList<>();
        // In alphabetical order a text comes right before those that begin with it.
        for (int i = 0; i < texts.size(); i++) {
            if (i + 1 == texts.size() || !texts.get(i + 1).startsWith(texts.get(i))) longest.add(texts.get(i));
        }
        return longest;
    }

    /** Where the text's values begin and end; empty: there are several ways to cut it, or none. */
    private static List<Integer> cuts(String text, Set<String> values, TreeSet<Integer> lengths) {
        int[] ways = new int[text.length() + 1];
        int[] before = new int[text.length() + 1];
        ways[0] = 1;
        for (int end = 1; end <= text.length(); end++) {
            for (int length : lengths) {
                if (length > end || ways[end - length] == 0 || !values.contains(text.substring(end - length, end))) {
                    continue;
                }
                ways[end] = Math.min(2, ways[end] + ways[end - length]);
                before[end] = end - length;
            }
        }
        List<Integer> cuts = new ArrayList<>();
        if (ways[text.length()] != 1) return cuts;
        for (int end = text.length(); end > 0; end = before[end]) cuts.add(end);
        cuts.add(0);
        Collections.reverse(cuts);
        return cuts;
    }

    /** Whether the value can be appended to this text. */
    boolean admit(String state, String value) {
        Place place = places.get(value);
        return place == null || place.from() == state.length() && place.text().startsWith(state);
    }
}

package io.minos.checker.internal.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.internal.events.EventIndex;
import io.minos.checker.internal.logs.LogSearch;
import io.minos.checker.internal.profile.LogPattern;
import io.minos.checker.internal.profile.StateSign;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds when one node was in each state, by the signs in its log and by those that every history has. */
final class StateVisits {
    private static final String STARTING = "starting";
    private static final String ELECTED = "just-elected";
    private static final String DEPOSED = "just-deposed";

    private final History history;
    private final String node;
    private final NavigableSet<Long> exits = new TreeSet<>();
    /** The end of each visit by its beginning. The visits of a state do not overlap. */
    private final Map<String, NavigableMap<Long, Long>> byState = new TreeMap<>();

    private StateVisits(History history, String node) {
        this.history = history;
        this.node = node;
        EventIndex.of(history).exits(node).forEach(exit -> exits.add(exit.nanos()));
    }

    /** A sign of the profile replaces the general one of the same name. */
    static Map<String, NavigableMap<Long, Long>> of(History history, String node, Supplier<Stream<String>> log,
            Map<String, StateSign> signs) {
        var visits = new StateVisits(history, node);
        visits.fromHistory();
        List<LogPattern> patterns = signs.values().stream()
                .flatMap(sign -> Stream.concat(Stream.of(sign.from()), sign.until().stream())).toList();
        Map<LogPattern, NavigableSet<Long>> lines = new HashMap<>();
        if (!patterns.isEmpty()) {
            LogSearch.allHits(history, node, log, patterns).forEach(hit -> times(lines, hit.pattern()).add(hit.nanos()));
        }
        signs.forEach((state, sign) -> visits.put(state, times(lines, sign.from()),
                sign.until().map(until -> times(lines, until)).orElseGet(TreeSet::new), sign.length()));
        return visits.byState;
    }

    private static <K> NavigableSet<Long> times(Map<K, NavigableSet<Long>> all, K key) {
        return all.computeIfAbsent(key, absent -> new TreeSet<>());
    }

    private void fromHistory() {
        Map<String, NavigableSet<Long>> events = new HashMap<>();
        String leader = "";
        boolean runs = true;
        for (Event note : history.notes()) {
            JsonNode value = note.value();
            String subject = value == null ? "" : value.path("node").asText();
            if (value != null && note.f().equals(F.NODE_STATE) && subject.equals(node)) {
                runs = !value.path("state").asText().equals("exited");
                if (!runs && leader.equals(node)) leader = "none"; // A leader that has crashed is not deposed.
                times(events, value.path("state").asText()).add(note.timeNanos());
            } else if (note.f().equals(F.LEADER)) {
                if (runs && !leader.isEmpty() && (subject.equals(node) || leader.equals(node))) {
                    times(events, subject.equals(node) ? ELECTED : DEPOSED).add(note.timeNanos());
                }
                leader = subject;
            }
        }
        put(STARTING, times(events, "started"), times(events, "ready"), StateSign.USUAL_LENGTH);
        if (!leader.isEmpty()) {
            Stream.of(ELECTED, DEPOSED)
                    .forEach(state -> put(state, times(events, state), new TreeSet<>(), StateSign.USUAL_LENGTH));
        }
    }

    /** A visit ends with its process, and before the next one. Without its last line, it gets only the given length. */
    private void put(String state, NavigableSet<Long> beginnings, NavigableSet<Long> ends, Duration length) {
        NavigableMap<Long, Long> visits = new TreeMap<>();
        for (long from : beginnings) {
            long latest = Math.min(Objects.requireNonNullElse(exits.ceiling(from), Long.MAX_VALUE),
                    Objects.requireNonNullElse(beginnings.higher(from), Long.MAX_VALUE) - 1);
            Long end = ends.ceiling(from);
            visits.put(from, end != null && end <= latest ? end : Math.min(latest, from + length.toNanos()));
        }
        byState.put(state, visits);
    }
}

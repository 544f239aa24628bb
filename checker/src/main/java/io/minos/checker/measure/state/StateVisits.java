package io.minos.checker.measure.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.check.profile.StateSign;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.measure.logs.LogSearch;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds when one node was in each state, by the signs in its log and by those that every history has. */
public final class StateVisits {
    private static final String STARTING = GeneralState.STARTING.text();
    private static final String ELECTED = GeneralState.JUST_ELECTED.text();
    private static final String DEPOSED = GeneralState.JUST_DEPOSED.text();

    /** How long a state counts of which only the beginning was seen. */
    private static final Duration SIGHTING = Duration.ofMillis(200);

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
    public static Map<String, NavigableMap<Long, Long>> of(
            History history, String node, Supplier<Stream<String>> log, Map<String, StateSign> signs) {
        var visits = new StateVisits(history, node);
        visits.fromHistory();
        List<LogPattern> patterns = signs.values().stream()
                .flatMap(sign -> Stream.concat(sign.from().stream(), sign.until().stream()))
                .toList();
        Map<LogPattern, NavigableSet<Long>> lines = new HashMap<>();
        if (!patterns.isEmpty()) {
            LogSearch.allHits(history, node, log, patterns)
                    .forEach(hit -> times(lines, hit.pattern()).add(hit.nanos()));
        }
        signs.forEach((state, sign) -> visits.put(
                state,
                sign.from().map(from -> times(lines, from)).orElseGet(TreeSet::new),
                sign.until().map(until -> times(lines, until)).orElseGet(TreeSet::new),
                sign.length()));
        visits.fromEpisodes(signs);
        return visits.byState;
    }

    private static <K> NavigableSet<Long> times(Map<K, NavigableSet<Long>> all, K key) {
        return all.computeIfAbsent(key, absent -> new TreeSet<>());
    }

    /** Adds what only a running cluster shows, and the lines that an older log does not date. */
    private void fromEpisodes(Map<String, StateSign> signs) {
        Map<String, NavigableSet<Long>> seen = new HashMap<>();
        for (PlayedEpisode episode : PlayedEpisode.of(history)) {
            episode.awaited().forEach(state -> times(seen, state));
            episode.signs().stream()
                    .filter(sign -> sign.node().equals(node))
                    .forEach(sign -> times(seen, sign.state()).add(sign.nanos()));
        }
        seen.forEach((state, beginnings) -> {
            if (!signs.containsKey(state) && Set.of(ELECTED, DEPOSED).contains(state)) {
                // The history learns of a new leader later than the episode does.
                byState.getOrDefault(state, new TreeMap<>()).keySet().stream()
                        .filter(at -> beginnings
                                .subSet(
                                        at - 2 * StateSign.USUAL_LENGTH.toNanos(),
                                        at + StateSign.USUAL_LENGTH.toNanos())
                                .isEmpty())
                        .toList()
                        .forEach(beginnings::add);
                put(state, beginnings, new TreeSet<>(), StateSign.USUAL_LENGTH);
            } else if (byState.getOrDefault(state, new TreeMap<>()).isEmpty()) {
                put(
                        state,
                        beginnings,
                        new TreeSet<>(),
                        signs.containsKey(state) ? signs.get(state).length() : SIGHTING);
            }
        });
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
            long latest = Math.min(
                    Objects.requireNonNullElse(exits.ceiling(from), Long.MAX_VALUE),
                    Objects.requireNonNullElse(beginnings.higher(from), Long.MAX_VALUE) - 1);
            Long end = ends.ceiling(from);
            visits.put(from, end != null && end <= latest ? end : Math.min(latest, from + length.toNanos()));
        }
        byState.put(state, visits);
    }
}

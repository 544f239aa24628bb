package io.minos.checker.measure.state;

import com.fasterxml.jackson.core.type.TypeReference;
import io.minos.checker.check.profile.StateSign;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.FactJson;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RecordedFault;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * How often nodes entered one state between the first and the last request of a run, or of several runs.
 *
 * @param overlaps in how many visits each action met the same node, such as "fault kill", "request cas" or
 *     "state compacting"
 * @param settings the flags that have no effect without a visit
 * @param awaited how many episodes were to bring a node into the state
 * @param shown how many of those saw its sign
 */
public record StateReach(int visits, Map<String, Integer> overlaps, List<String> settings, int awaited, int shown) {
    /** The fact of a run that has the reach of each state, by its name. */
    public static final String FACT = "states";

    public StateReach {
        overlaps = new TreeMap<>(overlaps);
        settings = List.copyOf(settings);
    }

    public StateReach(int visits, Map<String, Integer> overlaps, List<String> settings) {
        this(visits, overlaps, settings, 0, 0);
    }

    /** Returns the value of {@link #FACT}, as it would be read from a file. */
    public static Object fact(History history, Map<String, Supplier<Stream<String>>> logs) {
        return FactJson.MAPPER.convertValue(of(history, logs), Map.class);
    }

    /** Reads the facts of a run. An older run has no states, and neither has one whose fact is damaged. */
    public static Map<String, StateReach> in(Map<String, Object> run) {
        try {
            return FactJson.MAPPER.convertValue(
                    run.getOrDefault(FACT, Map.of()), new TypeReference<Map<String, StateReach>>() {});
        } catch (IllegalArgumentException e) {
            return Map.of();
        }
    }

    public StateReach plus(StateReach other) {
        Map<String, Integer> sums = new TreeMap<>(overlaps);
        other.overlaps.forEach((action, count) -> sums.merge(action, count, Integer::sum));
        return new StateReach(visits + other.visits, sums, settings, awaited + other.awaited, shown + other.shown);
    }

    private static Map<String, StateReach> of(History history, Map<String, Supplier<Stream<String>>> logs) {
        Map<String, StateSign> signs = StoreProfile.of(history)
                .states(
                        history.run().path("target").asText(),
                        history.run().path("targetVersion").asText());
        LongSummaryStatistics load =
                history.operations().stream().mapToLong(Operation::invokedNanos).summaryStatistics();
        Map<String, StateReach> reach = new TreeMap<>();
        logs.forEach((node, log) -> {
            Map<String, NavigableMap<Long, Long>> states = StateVisits.of(history, node, log, signs);
            Map<String, NavigableMap<Long, Long>> actions = actions(history, node);
            states.forEach((state, visits) -> {
                visits.keySet().removeIf(from -> from < load.getMin() || from > load.getMax());
                actions.put("state " + state, visits);
            });
            states.forEach((state, visits) -> {
                Map<String, Integer> overlaps = new TreeMap<>();
                actions.forEach((action, spans) -> overlaps.put(action, overlapping(visits, spans)));
                overlaps.remove("state " + state);
                List<String> settings = Optional.ofNullable(signs.get(state))
                        .map(StateSign::settings)
                        .orElse(List.of());
                reach.merge(state, new StateReach(visits.size(), overlaps, settings), StateReach::plus);
            });
        });
        for (PlayedEpisode episode : PlayedEpisode.of(history)) {
            for (int step = 0; step < episode.awaited().size(); step++) {
                reach.merge(
                        episode.awaited().get(step),
                        new StateReach(
                                0,
                                Map.of(),
                                List.of(),
                                1,
                                step < episode.signs().size() ? 1 : 0),
                        StateReach::plus);
            }
        }
        return reach;
    }

    /** Returns the instants at which the effective faults struck a node, and at which requests were sent to it. */
    private static Map<String, NavigableMap<Long, Long>> actions(History history, String node) {
        Map<String, NavigableMap<Long, Long>> actions = new HashMap<>();
        ObjLongConsumer<String> add = (action, nanos) ->
                actions.computeIfAbsent(action, absent -> new TreeMap<>()).put(nanos, nanos);
        EventIndex.of(history).faultsOf(node).stream()
                .map(RecordedFault::record)
                .filter(fault -> fault.effective())
                .forEach(fault -> add.accept("fault " + fault.kind(), fault.effectNanos()));
        history.operations().stream()
                .filter(request -> node.equals(request.node()))
                .forEach(request -> add.accept("request " + request.f(), request.invokedNanos()));
        return actions;
    }

    private static int overlapping(NavigableMap<Long, Long> visits, NavigableMap<Long, Long> spans) {
        return (int) visits.entrySet().stream()
                .filter(visit -> {
                    Map.Entry<Long, Long> last = spans.floorEntry(visit.getValue());
                    return last != null && last.getValue() >= visit.getKey();
                })
                .count();
    }
}

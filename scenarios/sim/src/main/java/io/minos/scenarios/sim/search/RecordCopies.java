package io.minos.scenarios.sim.search;

import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.shrink.ScenarioReductions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies of records with a part changed, by the part's name: a scenario has some fifty parts, and whoever adds one need not
 * think of those who make scenarios smaller.
 */
final class RecordCopies {
    private RecordCopies() {}

    /** Empty when the record does not allow it. */
    static <R extends Record> Optional<R> with(R record, String component, Object value) {
        return with(record, Map.of(component, value));
    }

    /** For parts that must agree. */
    static <R extends Record> Optional<R> with(R record, Map<String, Object> changes) {
        return ScenarioReductions.copy(record, changes);
    }

    /**
     * Every way to make one part equal to that of {@code plain}: first whole parts that are records, then what they consist of.
     *
     * @param kept names of parts that stay
     */
    static <R extends Record> List<R> towards(R record, R plain, List<String> kept) {
        List<R> copies = new ArrayList<>();
        Map<String, Object> plainer = Components.of(plain);
        Components.of(record).forEach((component, now) -> {
            if (!now.equals(plainer.get(component)) && !kept.contains(component)) {
                with(record, component, plainer.get(component)).ifPresent(copies::add);
                if (now instanceof Record part && plainer.get(component) instanceof Record plainPart) {
                    towards(part, plainPart, kept)
                            .forEach(copy -> with(record, component, copy).ifPresent(copies::add));
                }
            }
        });
        return copies;
    }

    /** How many parts, those of parts counted instead of the whole, are unlike {@code plain}'s. */
    static long differences(Record record, Record plain) {
        Map<String, Object> plainer = Components.of(plain);
        return Components.of(record).entrySet().stream()
                .mapToLong(component -> {
                    Object other = plainer.get(component.getKey());
                    return component.getValue() instanceof Record part && other instanceof Record plainPart
                            ? differences(part, plainPart)
                            : component.getValue().equals(other) ? 0 : 1;
                })
                .sum();
    }
}

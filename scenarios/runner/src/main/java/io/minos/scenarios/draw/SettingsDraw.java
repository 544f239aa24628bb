package io.minos.scenarios.draw;

import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreProgram;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Draws a store's flags: those of the subject's file, and one choice from each range that the store declares. */
record SettingsDraw(Subject subject, List<SettingRange> ranges) {
    /** The chance that a setting of a sweep is the one with which the I/O points were learned. */
    private static final double AS_LEARNED = 0.75;

    /** A store lists its safest settings first. */
    Map<String, String> safest() {
        return flags(Dice.of(0, "settings"), choices -> choices.subList(0, 1));
    }

    Map<String, String> any(Dice dice) {
        return flags(dice, UnaryOperator.identity());
    }

    /** The I/O points were learned with the first choice of each range, and with others a sweep misses many. */
    Map<String, String> forSweep(Dice dice) {
        return flags(dice, choices -> dice.chance(AS_LEARNED) ? choices.subList(0, 1) : choices);
    }

    /**
     * Faults last several election timeouts, so the shortest one leaves room for the most changes of leader. A third of
     * the runs take the next one, within which two faults can both be injected.
     */
    Map<String, String> withQuickElections(Dice dice) {
        return flags(dice, choices -> {
            List<Map<String, String>> sorted = choices.stream().filter(choice -> election(choice).isPresent()).distinct()
                    .sorted(Comparator.comparing(choice -> election(choice).orElseThrow())).toList();
            return sorted.size() < 2 ? choices : List.of(sorted.get(0), sorted.get(0), sorted.get(1));
        });
    }

    /** Damage to a record has no effect once a snapshot covers the record. */
    Map<String, String> withLongLog(Dice dice) {
        Map<String, String> wanted = subject.program().map(StoreProgram::longLogSettings).orElse(Map.of());
        return flags(dice, choices -> {
            List<Map<String, String>> fitting = choices.stream().filter(choice -> choice.entrySet().containsAll(wanted.entrySet())).toList();
            return fitting.isEmpty() ? choices : fitting;
        });
    }

    /** Healing a full disk waits until the space is free. What the subject's file sets stays. */
    Map<String, String> withoutSlowReclaim(Map<String, String> drawn) {
        Map<String, String> flags = new TreeMap<>(drawn);
        subject.program().map(StoreProgram::slowReclaimSettings).orElse(Map.of()).forEach(flags::remove);
        flags.putAll(subject.scenario().cluster().flags());
        return flags;
    }

    private Optional<Duration> election(Map<String, String> choice) {
        return subject.program().flatMap(program -> program.electionTimeout(choice));
    }

    private Map<String, String> flags(Dice dice, UnaryOperator<List<Map<String, String>>> candidates) {
        Map<String, String> flags = new TreeMap<>(subject.scenario().cluster().flags());
        ranges.forEach(range -> flags.putAll(dice.pick(candidates.apply(range.choices()))));
        return flags;
    }
}

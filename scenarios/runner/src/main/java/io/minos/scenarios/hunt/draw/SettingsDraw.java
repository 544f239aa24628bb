package io.minos.scenarios.hunt.draw;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreProgram;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/** Draws a store's flags: those of the subject's file, and one choice from each range that the store declares. */
record SettingsDraw(Subject subject, List<SettingRange> ranges) {
    /** With a shorter election timeout for each unit of slowdown, a cluster spends its run in elections. */
    private static final long ELECTION_MIN_MILLIS = 100;
    /** A state that takes fewer writes is no longer rare, and a node that is away in a storm seldom misses more. */
    private static final long WRITES_MIN = 5;

    private static final long WRITES_MAX = 15;

    /** A store lists its safest settings first. */
    Map<String, String> safest() {
        return flags(choices -> choices.get(0));
    }

    /** How often a run is to reach the states that take a number of writes, such as a snapshot. */
    enum Frequency {
        ANY,
        /** A brief outage reaches them. */
        HIGHEST,
        SECOND,
        /** A node that installs a large snapshot would never catch up if the next one were due by then. */
        LOWER
    }

    /** @param quick whether to keep to the shortest timeouts */
    Map<String, String> any(Dice dice, int slowdown, boolean quick, Frequency frequency) {
        return flags(choices -> {
            long longest =
                    choices.stream().mapToLong(this::electionMillis).max().orElseThrow();
            long needed = slowdown == 1 ? 0 : Math.min(longest, slowdown * ELECTION_MIN_MILLIS);
            List<Map<String, String>> fit = choices.stream()
                    .filter(choice -> electionMillis(choice) >= needed)
                    .toList();
            List<Map<String, String>> timed = quick ? least(fit, this::electionMillis) : fit;
            List<Map<String, String>> highest = least(timed, this::distanceFromOutage);
            List<Map<String, String>> lower = timed.stream()
                    .filter(choice ->
                            writes(choice).sum() > writes(highest.get(0)).sum())
                    .toList();
            return dice.pick(
                    frequency == Frequency.HIGHEST
                            ? highest
                            : frequency == Frequency.ANY || lower.isEmpty()
                                    ? timed
                                    : frequency == Frequency.SECOND ? least(lower, this::distanceFromOutage) : lower);
        });
    }

    private static <T> List<T> least(List<T> choices, ToDoubleFunction<T> cost) {
        double least = choices.stream().mapToDouble(cost).min().orElseThrow();
        return choices.stream()
                .filter(choice -> cost.applyAsDouble(choice) <= least)
                .toList();
    }

    /** Returns how far the writes that the profile's states take with this choice are from those of an outage. */
    private double distanceFromOutage(Map<String, String> choice) {
        return writes(choice)
                .map(writes -> Math.max(0, Math.max(WRITES_MIN - writes, writes - WRITES_MAX)))
                .sum();
    }

    private LongStream writes(Map<String, String> choice) {
        Map<String, String> flags = safest();
        flags.putAll(choice);
        return subject.causes().values().stream()
                .filter(cause -> !Collections.disjoint(cause.writes(), choice.keySet()))
                .mapToLong(cause -> cause.writesWith(flags).orElse(Integer.MAX_VALUE));
    }

    private long electionMillis(Map<String, String> choice) {
        return subject.program()
                .flatMap(program -> program.electionTimeout(choice))
                .map(Duration::toMillis)
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Fits drawn flags to the faults. Damage to a record has no effect once a snapshot covers the record, and healing a
     * full disk waits until the space is free. What the subject's file sets stays.
     */
    Map<String, String> fitted(Map<String, String> drawn, List<FaultSpec> faults) {
        Map<String, String> flags = new TreeMap<>(drawn);
        Map<String, String> longLog =
                subject.program().map(StoreProgram::longLogSettings).orElse(Map.of());
        if (!longLog.isEmpty() && faults.stream().anyMatch(FaultSpec::needsDetection)) {
            ranges.stream()
                    .flatMap(range -> range.choices().stream())
                    .filter(choice -> choice.entrySet().containsAll(longLog.entrySet()))
                    .findFirst()
                    .ifPresent(flags::putAll);
        }
        if (faults.stream().anyMatch(fault -> fault.kind().definition().has(FaultTrait.FILLS_DISK))) {
            subject.program()
                    .map(StoreProgram::slowReclaimSettings)
                    .orElse(Map.of())
                    .forEach(flags::remove);
        }
        flags.putAll(subject.scenario().cluster().flags());
        return flags;
    }

    private Map<String, String> flags(Function<List<Map<String, String>>, Map<String, String>> choose) {
        Map<String, String> flags = new TreeMap<>(subject.scenario().cluster().flags());
        ranges.forEach(range -> flags.putAll(choose.apply(range.choices())));
        return flags;
    }
}

package io.minos.scenarios.hunt;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.hunt.draw.Feature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Divides a hunt's time among its themes. Their runs take from seconds to minutes, depending on the store, so the time
 * that they have really taken decides which theme comes next. Among that theme's next seeds, the pairs of conditions
 * that have not met yet decide. For one thread.
 */
final class SeedOrder {
    /** Storms find most of their bugs early, so this much of their time counts only in part. */
    private static final double EARLY_SECONDS = 900;

    private static final double EARLY_DISCOUNT = 0.6;
    /** A run that has just begun counts as this long, so that the next cluster may get another theme. */
    private static final double OPEN_SECONDS_MIN = 15;
    /** Storms soon have tried all that they can on a single node. */
    private static final double UNREPLICATED_HASTE = 0.4;

    private static final double SHARE_IF_FOUND = 0.25;
    /** Any so many seeds in a row have every theme. */
    private static final int LOOK_AHEAD = 140;
    /** So many unused seeds of a theme are compared. */
    private static final int CANDIDATES = 16;

    /**
     * The percentages of the time, for a replicated store and for any other, and the seconds of all runs after which
     * the theme is first due.
     */
    private enum Share {
        STORM(56, 22, 0),
        SWEEP(16, 34, 0),
        CONTENTION(2, 4, 60),
        TOUR(3, 2, 100),
        IO_POINTS(5, 12, 400),
        FILE(3, 5, 450),
        OPERATIONS(4, 4, 500),
        RECOVERY(6, 9, 600),
        SWARM(2, 4, 700),
        LATE(2, 3, 800),
        LEAKS(1, 1, 1_000);

        private final int replicated;
        private final int otherwise;
        private final int firstSeconds;

        Share(int replicated, int otherwise, int firstSeconds) {
            this.replicated = replicated;
            this.otherwise = otherwise;
            this.firstSeconds = firstSeconds;
        }

        static Share of(String theme) {
            return Stream.of(values())
                    .filter(share -> share.name().equalsIgnoreCase(theme.replace('-', '_')))
                    .findFirst()
                    .orElse(CONTENTION);
        }
    }

    private final HuntRunner runner;
    private final boolean isReplicated;
    private final LongSupplier nanos;
    private final Map<Long, Share> shares = new HashMap<>();
    private final Map<Share, Double> spentSeconds = new EnumMap<>(Share.class);
    private final Map<Long, Long> startNanos = new HashMap<>();
    private final Map<Long, Set<String>> plans = new HashMap<>();

    SeedOrder(HuntState resumed, HuntRunner runner, LongSupplier nanos) {
        this.runner = runner;
        this.nanos = nanos;
        isReplicated = resumed.subject().possible().contains(Feature.of(FaultKind.PARTITION));
        resumed.runs()
                .forEach(run -> spentSeconds.merge(
                        Share.of(String.join(
                                "", RunFeatures.values(run.features().drawn(), Feature.PROFILE))),
                        run.features().millis() / 1e3,
                        Double::sum));
    }

    /** Returns the most promising unused seed of the theme that is furthest behind. */
    long next(HuntState hunt, Set<Long> used) {
        long last = Math.max(
                        hunt.firstSeed(),
                        used.stream().mapToLong(Long::longValue).max().orElse(0))
                + (long) LOOK_AHEAD * hunt.campaign().shard().count();
        Map<Share, List<Long>> unused = new EnumMap<>(Share.class);
        Hunt.seeds(hunt.firstSeed(), hunt.campaign().shard())
                .takeWhile(seed -> seed <= last)
                .filter(seed -> !used.contains(seed))
                .forEach(seed -> unused.computeIfAbsent(share(seed), none -> new ArrayList<>())
                        .add(seed));
        long first = Hunt.seeds(hunt.firstSeed(), hunt.campaign().shard())
                .findFirst()
                .orElseThrow();
        if (!used.contains(first)) return first;
        return best(
                Collections.min(unused.entrySet(), Comparator.comparingDouble(one -> due(one.getKey())))
                        .getValue(),
                hunt.pairs());
    }

    /** Returns the seed that promises the most new pairs, and the lowest seed if none promises a whole pair more. */
    private long best(List<Long> seeds, PairCoverage pairs) {
        List<Set<String>> open = startNanos.keySet().stream().map(this::plan).toList();
        Map<Long, Long> promises = new TreeMap<>();
        seeds.stream().limit(CANDIDATES).forEach(seed -> promises.put(seed, (long) pairs.promise(plan(seed), open)));
        return Collections.max(promises.entrySet(), Map.Entry.comparingByValue())
                .getKey();
    }

    private Set<String> plan(long seed) {
        return plans.computeIfAbsent(seed, runner::plannedPairs);
    }

    void began(long seed) {
        startNanos.put(seed, nanos.getAsLong());
    }

    /** A run with a new finding costs its theme little, because that finding may have hidden the next one. */
    void ended(long seed, boolean foundNew) {
        double seconds = since(Objects.requireNonNull(startNanos.remove(seed)));
        plans.remove(seed);
        spentSeconds.merge(share(seed), foundNew ? seconds * SHARE_IF_FOUND : seconds, Double::sum);
    }

    private double since(long beganNanos) {
        return (nanos.getAsLong() - beganNanos) / 1e9;
    }

    /** Returns after how many seconds of all runs the theme has no more than its share. */
    private double due(Share share) {
        double spent = spentSeconds.getOrDefault(share, 0.0)
                + startNanos.entrySet().stream()
                        .filter(run -> share(run.getKey()) == share)
                        .mapToDouble(run -> Math.max(OPEN_SECONDS_MIN, since(run.getValue())))
                        .sum();
        double discount = share == Share.STORM ? EARLY_DISCOUNT * Math.min(spent, EARLY_SECONDS) : 0;
        return share.firstSeconds * (isReplicated ? 1 : UNREPLICATED_HASTE)
                + 100 * (spent - discount) / (isReplicated ? share.replicated : share.otherwise);
    }

    private Share share(long seed) {
        return shares.computeIfAbsent(seed, unknown -> Share.of(runner.theme(seed)));
    }
}

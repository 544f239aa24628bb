package io.minos.scenarios.hunt;

import io.minos.scenarios.draw.Feature;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Divides a hunt's time among storms, sweeps and episodes. Their runs take from seconds to minutes, depending on the
 * store, so the time that they have really taken decides which seed comes next. For one thread.
 */
final class SeedOrder {
    /** Storms find most of their bugs early, so this much of their time counts only in part. */
    private static final double EARLY_NANOS = Duration.ofMinutes(10).toNanos();
    private static final double EARLY_DISCOUNT = 0.75;
    /** Any so many seeds in a row have every theme. */
    private static final int LOOK_AHEAD = 120;

    /** The percentages of the time, for a store with elections and for any other. */
    private enum Share {
        STORMS(50, 10), SWEEPS(12, 40), EPISODES(38, 50);

        private final int withElections;
        private final int otherwise;

        Share(int withElections, int otherwise) {
            this.withElections = withElections;
            this.otherwise = otherwise;
        }
    }

    private final HuntRunner runner;
    private final boolean hasElections;
    private final LongSupplier nanos;
    private final Map<Long, Share> shares = new HashMap<>();
    private final Map<Share, Long> spentNanos = new EnumMap<>(Share.class);
    private final Map<Long, Long> startNanos = new HashMap<>();

    SeedOrder(HuntState resumed, HuntRunner runner, LongSupplier nanos) {
        this.runner = runner;
        this.nanos = nanos;
        hasElections = resumed.subject().possible().contains(new Feature(Feature.PROFILE, "elections"));
        resumed.runs().forEach(run -> spentNanos.merge(
                ofTheme(String.join("", RunFeatures.values(run.features().drawn(), Feature.PROFILE))),
                TimeUnit.MILLISECONDS.toNanos(run.features().millis()), Long::sum));
    }

    /** Returns the lowest unused seed of the share that is furthest behind. The hunt's first seed comes first. */
    long next(HuntState hunt, Set<Long> used) {
        long highest = used.stream().mapToLong(Long::longValue).max().orElse(0);
        long count = hunt.campaign().shard().count();
        long last = highest < hunt.firstSeed() || used.isEmpty() ? hunt.firstSeed() + count - 1
                : highest + LOOK_AHEAD * count;
        Map<Share, Long> lowest = new EnumMap<>(Share.class);
        Hunt.seeds(hunt.firstSeed(), hunt.campaign().shard()).takeWhile(seed -> seed <= last)
                .filter(seed -> !used.contains(seed)).forEach(seed -> lowest.putIfAbsent(share(seed), seed));
        return Collections.min(lowest.entrySet(), Comparator.comparingDouble(one -> progress(one.getKey()))).getValue();
    }

    void began(long seed) {
        startNanos.put(seed, nanos.getAsLong());
    }

    void ended(long seed) {
        spentNanos.merge(share(seed), nanos.getAsLong() - Objects.requireNonNull(startNanos.remove(seed)), Long::sum);
    }

    private double progress(Share share) {
        double spent = spentNanos.getOrDefault(share, 0L) + startNanos.entrySet().stream()
                .filter(run -> share(run.getKey()) == share).mapToDouble(run -> nanos.getAsLong() - run.getValue()).sum();
        double discount = share == Share.STORMS ? EARLY_DISCOUNT * Math.min(spent, EARLY_NANOS) : 0;
        return (spent - discount) / (hasElections ? share.withElections : share.otherwise);
    }

    private Share share(long seed) {
        return shares.computeIfAbsent(seed, unknown -> ofTheme(runner.theme(seed)));
    }

    private static Share ofTheme(String theme) {
        return switch (theme) {
            case "storm" -> Share.STORMS;
            case "sweep" -> Share.SWEEPS;
            default -> Share.EPISODES;
        };
    }
}

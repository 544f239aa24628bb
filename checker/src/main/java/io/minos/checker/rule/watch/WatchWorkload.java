package io.minos.checker.rule.watch;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.F;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.checker.workload.Choices;
import io.minos.checker.workload.ClientWorkload;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Streams on the other workloads' keys. */
public record WatchWorkload(
        @Meaning("This many watch streams are open at a time, each at one node.")
        int streams,

        @Meaning(
                min = 0,
                value = "This many of the streams start again and again from a past revision. The others"
                        + " resume where they broke off.")
        int old,

        @Meaning("A stream from a past revision is restarted at this interval.")
        Duration restartEvery,

        @Meaning("With `true`, some of those restarts ask for a future revision.")
        boolean future,

        @Meaning("With `true`, the streams request progress notifications.")
        boolean askProgress,

        @Meaning(
                max = 100,
                value = "Each stream has this many watches. All but the first are drawn at random, and are"
                        + " replaced from time to time.")
        int perStream,

        @Meaning(min = 0, value = "This many of the streams stop reading for 3 s out of every 4 s.")
        int slow,

        @Meaning("With `true`, some watches start at a negative revision. This needs a `perStream` of at least 2.")
        boolean negative)
        implements ClientWorkload {
    /** The name under which a store supports watches of anything but a whole prefix. */
    private static final String OPTIONS = "watch-options";

    private static final int PER_STREAM_MAX = 100;

    public WatchWorkload {
        WorkloadBounds.positive("streams", streams);
        if (perStream < 1 || perStream > PER_STREAM_MAX) {
            throw new IllegalArgumentException("perStream must be 1 to " + PER_STREAM_MAX + ", not " + perStream);
        }
        if (slow < 0 || slow > streams) {
            throw new IllegalArgumentException("slow must be 0 to streams, not " + slow);
        }
        if (negative && perStream == 1) {
            throw new IllegalArgumentException("negative applies to drawn watches, so perStream must be at least 2");
        }
        if (old < 0 || old > streams) {
            throw new IllegalArgumentException("old must be 0 to streams, not " + old);
        }
        if (restartEvery.isNegative() || restartEvery.isZero()) {
            throw new IllegalArgumentException("restartEvery must be positive");
        }
    }

    public WatchWorkload() {
        this(4, 1, Duration.ofSeconds(4), false, false, 1, 0, false);
    }

    @Override
    public List<String> asks() {
        return List.of(F.WATCH);
    }

    @Override
    public Optional<String> missingAmong(List<WorkloadDefinition> running) {
        return running.stream().anyMatch(WorkloadDefinition::isWatchable)
                ? Optional.empty()
                : Optional.of("a workload whose keys it can watch");
    }

    /** A watch from revision -1 can make other watches lose events, so an existing cluster gets none. */
    @Override
    public WorkloadDefinition fittedTo(Conditions conditions) {
        boolean drawn = conditions.supports().test(OPTIONS);
        return new WatchWorkload(
                streams,
                old,
                restartEvery,
                future,
                askProgress,
                drawn ? perStream : 1,
                slow,
                negative && drawn && !conditions.existingCluster());
    }

    @Override
    public Optional<String> whyUnjudged(
            Guarantees guarantees, Collection<String> notJudged, Predicate<String> supports) {
        return !guarantees.hasOneOrder() && notJudged.contains(new RevisionMonotonic().name())
                ? Optional.of(WatchCheck.NO_ORDER)
                : Optional.empty();
    }

    @Override
    public List<String> threats() {
        return List.of("client-reset", "compact", "partition");
    }

    @Override
    public Draw huntDraw() {
        return new Draw(18, 0.75, dice -> {
            int count = (int) dice.scaled(2, 16);
            int each = dice.pick(List.of(1, 2, 4));
            return new WatchWorkload(
                    count,
                    dice.between(1, count - 1),
                    Duration.ofMillis(dice.scaled(300, 3_000)),
                    dice.chance(0.4),
                    dice.chance(0.6),
                    each,
                    dice.chance(0.4) ? 1 : 0,
                    each > 1 && dice.chance(0.2));
        });
    }

    /** Returns the same with the requests that need each other to show anything, for a store that manages few runs. */
    public WatchWorkload widened() {
        return new WatchWorkload(
                streams, Math.max(old, streams / 2), restartEvery, true, true, perStream, slow, negative);
    }

    /** Returns the same with several drawn watches on each stream. */
    public WatchWorkload withDrawnWatches(Choices dice) {
        return new WatchWorkload(
                streams,
                old,
                restartEvery,
                dice.chance(0.5),
                dice.chance(0.5),
                dice.between(2, 5),
                dice.between(0, 1),
                true);
    }

    @Override
    public Draw simulationDraw() {
        return new Draw(0.75, dice -> {
            int count = dice.between(1, 8);
            return new WatchWorkload(
                    count,
                    dice.between(0, Math.min(count, 4)),
                    Duration.ofMillis(dice.scaled(500, 6_000)),
                    false,
                    false,
                    1,
                    0,
                    false);
        });
    }

    @Override
    public WorkloadDefinition smaller() {
        int fewer = Math.max(1, streams / 2);
        int fewerPerStream = streams > 1 ? perStream : Math.max(1, perStream / 2);
        return new WatchWorkload(
                fewer,
                Math.min(old, fewer),
                restartEvery,
                future,
                askProgress,
                fewerPerStream,
                Math.min(slow, fewer),
                negative && fewerPerStream > 1);
    }
}

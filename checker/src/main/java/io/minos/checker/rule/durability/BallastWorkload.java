package io.minos.checker.rule.durability;

import io.minos.checker.history.F;
import io.minos.checker.workload.CompanionWorkload;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.shape.draw.ShapedWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Many keys that are written before the load, left cold, and read back at the end. */
public record BallastWorkload(
        @Meaning(
                max = BallastWorkload.KEYS_MAX,
                value = "The workload writes this many keys, and overwrites or"
                        + " deletes some. An existing cluster gets at most 1,000 keys of 1 KiB.")
        int keys,

        @Meaning(
                min = 0,
                max = BallastWorkload.VALUE_BYTES_MAX,
                value = "Values are padded to this size. All values" + " together may have at most 128 MiB.")
        int valueBytes,

        @Meaning(min = 10, max = 10_000, value = "One final read covers up to this many keys.")
        int keysPerRange,

        @Meaning("The writing stops after this time, even if keys are still missing.")
        Duration within)
        implements CompanionWorkload, ShapedWorkload {
    public static final String KIND = F.BALLAST;
    static final String PREFIX = KIND + "/";

    private static final int KEYS_MAX = 100_000;
    private static final int VALUE_BYTES_MAX = 16 << 10;
    /** The history has each value several times over. */
    private static final long BYTES_MAX = 128 << 20;

    private static final int DRAWN_BYTES_MAX = 8 << 20;
    private static final int RANGE_BYTES_MAX = 1 << 20;
    /** A store that cannot list its keys is asked for each of them, within the timeout of the range. */
    private static final int UNLISTED_KEYS_MAX = 100;
    /** A slow store gets no further than these. They have small ranges, which are read at the same time. */
    private static final int EARLY_KEYS = 1_500;

    private static final int GUEST_KEYS_MAX = 1_000;
    private static final int GUEST_VALUE_BYTES_MAX = 1 << 10;

    public BallastWorkload {
        WorkloadBounds.within("keys", keys, 1, KEYS_MAX);
        WorkloadBounds.within("valueBytes", valueBytes, 0, VALUE_BYTES_MAX);
        WorkloadBounds.within("keysPerRange", keysPerRange, 10, 10_000);
        if ((long) keys * valueBytes > BYTES_MAX) {
            throw new IllegalArgumentException("keys times valueBytes must be at most " + (BYTES_MAX >> 20) + " MiB");
        }
        if (within.isNegative() || within.isZero()) {
            throw new IllegalArgumentException("within must be positive");
        }
    }

    public BallastWorkload() {
        this(3_000, 0, 1_500, Duration.ofSeconds(15));
    }

    @Override
    public String prefix() {
        return PREFIX;
    }

    /** Returns the key of this number, counted from 0. */
    public String key(int number) {
        return range(number) + number;
    }

    /** Returns the prefixes by which all keys are read. */
    public List<String> ranges() {
        return IntStream.range(0, keys).mapToObj(this::range).distinct().toList();
    }

    private String range(int key) {
        int size = Math.min(keysPerRange, RANGE_BYTES_MAX / Math.max(1, valueBytes));
        int offset = key < EARLY_KEYS ? key % Math.min(size, UNLISTED_KEYS_MAX) : (key - EARLY_KEYS) % size;
        return PREFIX + (key - offset) + "/";
    }

    /** Returns the size of one value of every key. */
    public long bytes() {
        return (long) keys * valueBytes;
    }

    @Override
    public WorkloadDefinition fittedTo(Conditions conditions) {
        int perRange = conditions.supports().test(F.MEMBERS) ? keysPerRange : Math.min(keysPerRange, UNLISTED_KEYS_MAX);
        return !conditions.existingCluster()
                ? new BallastWorkload(keys, valueBytes, perRange, within)
                : new BallastWorkload(
                        Math.min(keys, GUEST_KEYS_MAX), Math.min(valueBytes, GUEST_VALUE_BYTES_MAX), perRange, within);
    }

    @Override
    public Optional<String> differenceTo(WorkloadDefinition fitted) {
        return fitted instanceof BallastWorkload less && (less.keys < keys || less.valueBytes < valueBytes)
                ? Optional.of("On an existing cluster, the ballast has at most " + GUEST_KEYS_MAX + " keys of "
                        + GUEST_VALUE_BYTES_MAX + " bytes.")
                : Optional.empty();
    }

    @Override
    public Draw huntDraw() {
        return new Draw(0.1, dice -> {
            int count = (int) dice.scaled(300, 15_000);
            int most = Math.min(VALUE_BYTES_MAX, DRAWN_BYTES_MAX / count);
            return new BallastWorkload(count, dice.pick(List.of(0, most / 16, most)), keysPerRange, within);
        });
    }

    @Override
    public List<String> threats() {
        return List.of("kill", "power-cut");
    }

    @Override
    public WorkloadDefinition smaller() {
        return keys < 200 ? this : new BallastWorkload(keys / 2, valueBytes, keysPerRange, within);
    }
}

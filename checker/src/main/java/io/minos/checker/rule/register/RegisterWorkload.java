package io.minos.checker.rule.register;

import io.minos.checker.history.F;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.shape.draw.ShapedWorkload;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Reads, writes, compare-and-sets and deletes of single keys. */
public record RegisterWorkload(
        int share,
        @Meaning("This many keys are in use at a time.") int keys,

        @Meaning("Each key is replaced after this many operations.")
        int operationsPerKey,

        @Meaning(
                min = 0,
                max = 16_384,
                value = "Values are padded to this size. With 0, they are as short as" + " possible.")
        int valueBytes,

        @Meaning(min = 0, value = "This many further keys are never replaced, and so get requests throughout the run.")
        int lastingKeys,

        @Meaning(
                max = 99,
                value = "This percentage of the requests are reads. The lasting keys have a mix of their own.")
        int readPercent)
        implements ShapedWorkload {
    /** The history has each value several times over. */
    private static final int VALUE_BYTES_MAX = 16 << 10;

    public RegisterWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.positive("keys", keys);
        WorkloadBounds.positive("operationsPerKey", operationsPerKey);
        if (valueBytes < 0 || valueBytes > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException("valueBytes must be 0 to " + VALUE_BYTES_MAX + ", not " + valueBytes);
        }
        if (lastingKeys < 0) {
            throw new IllegalArgumentException("lastingKeys must be 0 or more, not " + lastingKeys);
        }
        if (readPercent < 1 || readPercent > 99) {
            throw new IllegalArgumentException("readPercent must be 1 to 99, not " + readPercent);
        }
    }

    public RegisterWorkload(int share, int keys, int operationsPerKey, int valueBytes, int lastingKeys) {
        this(share, keys, operationsPerKey, valueBytes, lastingKeys, RegisterGenerator.READ_PERCENT);
    }

    public RegisterWorkload() {
        this(4, 5, 120, 0, 3);
    }

    @Override
    public String prefix() {
        return "r/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.READ, F.WRITE);
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        return LastingKeysGenerator.around(
                RegisterGenerator.of(prefix(), keys, operationsPerKey, valueBytes)
                        .reading(readPercent),
                prefix(),
                lastingKeys,
                valueBytes);
    }

    @Override
    public KeyModel keyModel() {
        return KeyModel.REGISTERS;
    }

    @Override
    public Set<Trait> traits() {
        return valueBytes > 0 ? Set.of(Trait.PLAIN_KEYS, Trait.LARGE_VALUES) : Set.of(Trait.PLAIN_KEYS);
    }

    @Override
    public Draw huntDraw() {
        return new Draw(
                1,
                0.75,
                dice -> new RegisterWorkload(
                        dice.between(2, 5),
                        (int) dice.scaled(1, 30),
                        (int) dice.scaled(40, 120),
                        dice.chance(0.5) ? 0 : (int) dice.scaled(16, 16_000),
                        3));
    }

    @Override
    public Draw simulationDraw() {
        return new Draw(
                0.75,
                dice -> new RegisterWorkload(dice.between(1, 4), dice.between(1, 8), (int) dice.scaled(20, 120), 0, 0));
    }

    @Override
    public WorkloadDefinition smaller() {
        return new RegisterWorkload(
                share, Math.max(1, keys / 2), operationsPerKey, valueBytes, lastingKeys / 2, readPercent);
    }

    @Override
    public List<String> omittedAtDefault() {
        return List.of("lastingKeys", "readPercent");
    }
}

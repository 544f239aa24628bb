package io.minos.checker.rule.register;

import io.minos.checker.history.Action;
import io.minos.checker.workload.OperationGenerator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Adds a few keys that never retire to a generator of registers, so that damage to old keys is seen. Of every three
 * keys, one is written only once, one rarely and one often. They are only read and written, with unique values: such a
 * key can be judged without a search, however long it lives.
 *
 * @param written the numbers of the keys that have an acknowledged write
 * @param values how many values it has made
 */
public record LastingKeysGenerator(
        OperationGenerator registers, String prefix, int keys, int valueBytes, Set<Integer> written, long values)
        implements OperationGenerator {

    private static final int SHARE_PERCENT = 10;
    private static final List<Integer> WRITE_PERCENTS = List.of(0, 3, 30);

    public LastingKeysGenerator {
        written = Set.copyOf(written);
    }

    /** @param prefix of the registers' keys, which these keys share */
    public static OperationGenerator around(OperationGenerator registers, String prefix, int keys, int valueBytes) {
        return keys == 0
                ? registers
                : new LastingKeysGenerator(registers, prefix + "lasting-", keys, valueBytes, Set.of(), 0);
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        if (random.nextInt(100) >= SHARE_PERCENT) {
            Step step = registers.next(random, nowNanos);
            return new Step(step.request(), with(step.next(), written, values));
        }
        int key = random.nextInt(keys);
        if (written.contains(key) && random.nextInt(100) >= WRITE_PERCENTS.get(key % WRITE_PERCENTS.size())) {
            return new Step(new Action.Read(prefix + key), this);
        }
        String unique = "l" + values;
        String value = unique + ".".repeat(Math.max(0, valueBytes - unique.length()));
        return new Step(new Action.Write(prefix + key, value), with(registers, written, values + 1));
    }

    @Override
    public OperationGenerator observe(Completion completion) {
        String key = completion.request().firstKey();
        if (!key.startsWith(prefix)) {
            return with(registers.observe(completion), written, values);
        } else if (completion.request().readOnly() || !completion.ok()) {
            return this;
        }
        Set<Integer> more = new HashSet<>(written);
        more.add(Integer.parseInt(key.substring(prefix.length())));
        return with(registers, more, values);
    }

    private LastingKeysGenerator with(OperationGenerator next, Set<Integer> nowWritten, long made) {
        return new LastingKeysGenerator(next, prefix, keys, valueBytes, nowWritten, made);
    }
}

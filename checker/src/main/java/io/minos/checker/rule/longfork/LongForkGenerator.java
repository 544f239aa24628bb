package io.minos.checker.rule.longfork;

import io.minos.checker.history.Action;
import io.minos.checker.workload.OperationGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Writes each key once, one key in a transaction, and reads all keys of the group that was written last in one
 * transaction, as Jepsen's long-fork test does.
 *
 * @param prefix of all its keys; a key is {@code prefix}, the group's number, a slash and its own number
 * @param written keys so far
 */
public record LongForkGenerator(String prefix, int keysPerGroup, long written) implements OperationGenerator {
    /** A fork takes two reads between the writes of one group. */
    private static final int READS_PER_WRITE = 2;

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        if (written == 0 || random.nextInt(READS_PER_WRITE + 1) == 0) {
            var write = new Action.Micro.Write(key(written / keysPerGroup, written % keysPerGroup), "v" + written);
            return new Step(new Action.Txn(List.of(write)), new LongForkGenerator(prefix, keysPerGroup, written + 1));
        }
        // A store that reads key by key forks only if readers take the keys in different orders.
        List<Action.Micro> reads = new ArrayList<>();
        for (int i = 0; i < keysPerGroup; i++) {
            reads.add(random.nextInt(i + 1), new Action.Micro.Read(key((written - 1) / keysPerGroup, i)));
        }
        return new Step(new Action.Txn(reads), this);
    }

    private String key(long group, long number) {
        return prefix + group + "/" + number;
    }
}

package io.minos.checker.rule.listappend;

import io.minos.checker.history.ObjectAction;
import io.minos.checker.workload.OperationGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Generates Elle's list-append transactions: reads of whole lists, and appends of elements that are unique in the run.
 * A group of lists is replaced after a number of transactions, which keeps the lists short.
 *
 * @param prefix of all its keys; a list's key is {@code prefix}, the group's number, a slash and its own number
 * @param issued transactions so far
 */
public record ListAppendGenerator(
        String prefix, int keysPerGroup, int maxTxnLength, int transactionsPerGroup, long issued)
        implements OperationGenerator {
    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        List<ObjectAction.ListOp> ops = new ArrayList<>();
        int length = 1 + random.nextInt(maxTxnLength);
        for (int i = 0; i < length; i++) {
            String key = prefix + issued / transactionsPerGroup + "/" + random.nextInt(keysPerGroup);
            ops.add(new ObjectAction.ListOp(
                    key, random.nextBoolean() ? null : Long.toString(issued * maxTxnLength + i)));
        }
        return new Step(
                new ObjectAction.ListTxn(ops),
                new ListAppendGenerator(prefix, keysPerGroup, maxTxnLength, transactionsPerGroup, issued + 1));
    }
}

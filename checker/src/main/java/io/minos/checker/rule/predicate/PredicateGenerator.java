package io.minos.checker.rule.predicate;

import io.minos.checker.history.ObjectAction.Between;
import io.minos.checker.history.ObjectAction.PredicateTxn;
import io.minos.checker.history.ObjectAction.Row;
import io.minos.checker.history.ObjectAction.RowOp;
import io.minos.checker.workload.OperationGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Generates inserts of new rows and selects within one group. The group is replaced after a number of transactions,
 * which keeps the results short.
 *
 * @param issued the number of transactions so far
 */
record PredicateGenerator(PredicateWorkload workload, long issued) implements OperationGenerator {
    private static final int NUMBERS = 10;
    private static final double INSERTS = 0.4;

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        String group = workload.prefix() + issued / workload.transactionsPerGroup() + "/";
        long firstRow = issued % workload.transactionsPerGroup() * workload.maxTxnLength();
        int length = 1 + Math.max(random.nextInt(workload.maxTxnLength()), random.nextInt(workload.maxTxnLength()));
        Between condition = condition(random);
        List<RowOp> ops = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            if (random.nextDouble() < INSERTS) {
                ops.add(new RowOp(new Row(group + "r" + (firstRow + i), random.nextInt(NUMBERS)), null));
            } else {
                condition = random.nextBoolean() ? condition : condition(random);
                ops.add(new RowOp(null, condition));
            }
        }
        return new Step(new PredicateTxn(group, ops), new PredicateGenerator(workload, issued + 1));
    }

    private static Between condition(RandomGenerator random) {
        return new Between(random.nextInt(NUMBERS / 2), NUMBERS / 2 + random.nextInt(NUMBERS / 2));
    }
}

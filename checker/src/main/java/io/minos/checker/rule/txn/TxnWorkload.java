package io.minos.checker.rule.txn;

import io.minos.checker.history.F;
import io.minos.checker.workload.Choices;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.shape.draw.ShapedWorkload;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Transactions of reads, writes and deletes. */
public record TxnWorkload(
        int share,

        @Meaning("This many groups of keys are in use at a time. A transaction keeps to one group.")
        int groups,

        @Meaning("Each group has this many keys.") int keysPerGroup,

        @Meaning("Each group is replaced after this many transactions.")
        int transactionsPerGroup)
        implements ShapedWorkload {
    public TxnWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.positive("groups", groups);
        WorkloadBounds.positive("keysPerGroup", keysPerGroup);
        WorkloadBounds.positive("transactionsPerGroup", transactionsPerGroup);
    }

    public TxnWorkload() {
        this(2, 3, 3, 60);
    }

    @Override
    public String prefix() {
        return "t/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.TXN);
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        return TxnGenerator.of(prefix(), groups, keysPerGroup, transactionsPerGroup);
    }

    @Override
    public KeyModel keyModel() {
        return KeyModel.TRANSACTIONS;
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.PLAIN_KEYS);
    }

    @Override
    public boolean mayRepeatKeys() {
        return true;
    }

    @Override
    public Draw huntDraw() {
        return new Draw(4, 0.3, TxnWorkload::drawn);
    }

    @Override
    public Draw simulationDraw() {
        return new Draw(0.5, TxnWorkload::drawn);
    }

    private static TxnWorkload drawn(Choices dice) {
        return new TxnWorkload(dice.between(1, 3), dice.between(1, 4), dice.between(2, 4), (int) dice.scaled(20, 60));
    }
}

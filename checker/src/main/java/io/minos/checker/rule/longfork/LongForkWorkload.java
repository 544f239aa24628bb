package io.minos.checker.rule.longfork;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.F;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.RequiredGuarantee;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.shape.draw.ShapedWorkload;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Keys that are written once, and read in groups. */
public record LongForkWorkload(
        int share,

        @Meaning(min = 2, max = 64, value = "One read covers a group of this many keys.")
        int keysPerGroup) implements ShapedWorkload {
    public LongForkWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.txnKeys("keysPerGroup", keysPerGroup, 2);
    }

    public LongForkWorkload() {
        this(2, 3);
    }

    @Override
    public String prefix() {
        return "f/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.TXN);
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        return new LongForkGenerator(prefix(), keysPerGroup, 0);
    }

    @Override
    public KeyModel keyModel() {
        return KeyModel.TRANSACTIONS;
    }

    @Override
    public List<OwnCheck> checks() {
        return List.of(new OwnCheck(new LongForkCheck(), kind(), RequiredGuarantee.SNAPSHOTS));
    }

    @Override
    public Optional<String> whyUnjudged(
            Guarantees guarantees, Collection<String> notJudged, Predicate<String> supports) {
        return RequiredGuarantee.SNAPSHOTS.unmetBy(guarantees);
    }

    @Override
    public Draw huntDraw() {
        return new Draw(15, 0.05, dice -> new LongForkWorkload(3, dice.between(2, 4)));
    }
}

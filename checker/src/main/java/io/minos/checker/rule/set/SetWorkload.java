package io.minos.checker.rule.set;

import io.minos.checker.history.F;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.RequiredGuarantee;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.shape.draw.ShapedWorkload;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Additions to sets, and reads of their elements. */
public record SetWorkload(
        int share,

        @Meaning("Each set is replaced after this many additions.")
        int elementsPerSet) implements ShapedWorkload {
    public SetWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.positive("elementsPerSet", elementsPerSet);
    }

    public SetWorkload() {
        this(2, 300);
    }

    @Override
    public String prefix() {
        return "s/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.ADD, F.MEMBERS);
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        return new SetGenerator(prefix(), elementsPerSet, 0);
    }

    @Override
    public KeyModel keyModel() {
        return KeyModel.SETS;
    }

    @Override
    public List<OwnCheck> checks() {
        return List.of(new OwnCheck(new SetCheck(), F.ADD, RequiredGuarantee.LINEARIZABLE));
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.PLAIN_KEYS);
    }

    @Override
    public Draw huntDraw() {
        return new Draw(3, 0.35, dice -> new SetWorkload(dice.between(1, 3), (int) dice.scaled(20, 1_000)));
    }

    @Override
    public Draw simulationDraw() {
        return new Draw(0.5, dice -> new SetWorkload(dice.between(1, 3), (int) dice.scaled(30, 300)));
    }
}

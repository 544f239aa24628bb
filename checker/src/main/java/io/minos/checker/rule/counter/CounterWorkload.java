package io.minos.checker.rule.counter;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.StoredValues;
import io.minos.checker.rule.objects.ObjectWorkload;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.WorkloadBounds;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Additions to a counter, and reads of it. */
public record CounterWorkload(
        int share,

        @Meaning("Each counter is replaced after this many operations.")
        int operationsPerCounter) implements ObjectWorkload {
    public CounterWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.positive("operationsPerCounter", operationsPerCounter);
    }

    public CounterWorkload() {
        this(2, 200);
    }

    @Override
    public String prefix() {
        return "n/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.COUNTER_ADD, F.COUNTER_READ);
    }

    @Override
    public OperationGenerator objects() {
        return new CounterGenerator(prefix(), operationsPerCounter, 0);
    }

    @Override
    public List<Action.Micro> changes(ObjectAction operation, Function<String, @Nullable String> values, long tag) {
        ObjectAction.CounterAdd add = (ObjectAction.CounterAdd) operation;
        long sum = StoredValues.number(values.apply(add.key())) + add.delta();
        return List.of(new Action.Micro.Write(add.key(), StoredValues.ofNumber(sum, tag)));
    }

    @Override
    public List<OwnCheck> checks() {
        return List.of(new OwnCheck(new CounterCheck(), F.COUNTER_ADD));
    }

    @Override
    public Draw huntDraw() {
        return new Draw(14, 0.05, dice -> new CounterWorkload(3, 200));
    }
}

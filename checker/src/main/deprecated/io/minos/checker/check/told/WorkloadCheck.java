package io.minos.checker.check.told;

import io.minos.checker.check.Check;
import io.minos.checker.history.History;
import io.minos.checker.internal.workload.bank.BankCheck;
import io.minos.checker.internal.workload.counter.CounterCheck;
import io.minos.checker.internal.workload.listappend.ListAppendCheck;
import io.minos.checker.internal.workload.longfork.LongForkCheck;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public abstract class WorkloadCheck implements Check {
    private final Check moved;

    private WorkloadCheck(Check moved) {
        this.moved = moved;
    }

    public static Check bank() {
        return new WorkloadCheck(new BankCheck()) {};
    }

    public static Check listAppend() {
        return new WorkloadCheck(new ListAppendCheck()) {};
    }

    public static Check counter() {
        return new WorkloadCheck(new CounterCheck()) {};
    }

    public static Check longFork() {
        return new WorkloadCheck(new LongForkCheck()) {};
    }

    @Override
    public final String name() {
        return moved.name();
    }

    @Override
    public final boolean concerns(History history) {
        return moved.concerns(history);
    }

    @Override
    public final CheckResult check(History history, Budget budget) {
        return moved.check(history, budget);
    }
}

package io.minos.checker.check;

import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.Optional;

/** The base of the released checks that have moved to another package. */
abstract class ForwardingCheck implements Check {
    private final Check moved;

    ForwardingCheck(Check moved) {
        this.moved = moved;
    }

    @Override
    public String name() {
        return moved.name();
    }

    @Override
    public boolean concerns(History history) {
        return moved.concerns(history);
    }

    @Override
    public Optional<String> skipReason(History history) {
        return moved.skipReason(history);
    }

    @Override
    public boolean modelsLosses() {
        return moved.modelsLosses();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        return moved.check(history, budget);
    }
}

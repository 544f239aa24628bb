package io.minos.checker.judge;

import io.minos.checker.check.Check;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.List;

/** Runs one check as a judge does, with the excuses of the history's guarantees. */
public final class OneCheck {
    private OneCheck() {}

    public static CheckResult judge(Check check, History history) {
        return new ExcusedResults(history, Budget::unlimited)
                .of(List.of(check), List.of(check.check(history, Budget.unlimited())))
                .getFirst();
    }
}

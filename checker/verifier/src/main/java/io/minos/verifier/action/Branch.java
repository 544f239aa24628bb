package io.minos.verifier.action;

import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.Mismatch.Field;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Performs one instruction if all comparisons hold, and otherwise another.
 *
 * @param succeeded whether the response says that they held; null without a response
 */
public record Branch(
        List<Comparison> comparisons, @Nullable Boolean succeeded, Instruction success, Instruction failure)
        implements Instruction {

    @Override
    public void perform(Execution execution) {
        Comparison violated = null;
        for (Comparison comparison : comparisons) {
            if (violated == null && !comparison.mayHold(execution)) violated = comparison;
        }
        boolean succeeds = execution.conditions().succeeds(succeeded, violated == null);
        check(execution, succeeded == null ? succeeds : succeeded, violated);
        (succeeds ? success : failure).perform(execution);
    }

    @Override
    public Instruction request() {
        return new Branch(comparisons, null, success.request(), failure.request());
    }

    private void check(Execution execution, boolean claimed, @Nullable Comparison violated) {
        if (claimed && violated != null) {
            execution.require(
                    false,
                    violated.cell(),
                    Field.SUCCEEDED,
                    () -> "it succeeded, although " + violated + " does not hold");
        } else if (!claimed && violated == null && comparisons.stream().allMatch(one -> one.isDecided(execution))) {
            execution.require(
                    false,
                    comparisons.isEmpty() ? Cell.REVISION : comparisons.get(0).cell(),
                    Field.SUCCEEDED,
                    () -> "it failed, although its comparisons hold: " + comparisons);
        }
    }

    @Override
    public void visit(Consumer<Instruction> visitor) {
        visitor.accept(this);
        comparisons.forEach(visitor);
        success.visit(visitor);
        failure.visit(visitor);
    }
}

package io.minos.checker.check;

import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.linear.witness.Columns;

/** @deprecated this is a part of the checks, which {@link io.minos.checker.judge.Judge} runs */
@Deprecated
public final class WitnessColumns {
    private final io.minos.checker.linear.internal.check.WitnessColumns moved;

    private WitnessColumns(io.minos.checker.linear.internal.check.WitnessColumns moved) {
        this.moved = moved;
    }

    public WitnessColumns() {
        this(new io.minos.checker.linear.internal.check.WitnessColumns());
    }

    public static WitnessColumns of(History history) {
        return new WitnessColumns(io.minos.checker.linear.internal.check.WitnessColumns.of(history));
    }

    public Columns build() {
        return moved.build();
    }

    public boolean unfit() {
        return moved.unfit();
    }

    public void accept(Operation operation) {
        moved.accept(operation);
    }

    public void note(Event note) {
        moved.note(note);
    }
}

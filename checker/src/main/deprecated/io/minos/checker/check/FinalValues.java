package io.minos.checker.check;

import io.minos.checker.history.History;
import io.minos.checker.history.Operation;

/** @deprecated this is a part of the checks, which {@link io.minos.checker.judge.Judge} runs */
@Deprecated
public final class FinalValues {
    private final io.minos.checker.internal.facts.FinalValues moved;

    private FinalValues(io.minos.checker.internal.facts.FinalValues moved) {
        this.moved = moved;
    }

    public static FinalValues of(History history) {
        return new FinalValues(io.minos.checker.internal.facts.FinalValues.of(history));
    }

    public boolean isDue(Operation write, Operation read) {
        return moved.isDue(write, read);
    }

    public boolean isSettled(Operation write, Operation read) {
        return moved.isSettled(write, read);
    }
}

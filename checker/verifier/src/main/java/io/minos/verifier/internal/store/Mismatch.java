package io.minos.verifier.internal.store;

import java.util.function.Supplier;

/** Says that a step is impossible in the present state. A search meets millions of these, so they have no stack. */
public final class Mismatch extends RuntimeException {
    private final Cell cell;
    private final Supplier<String> reason;

    /** @param cell a part of the state that must be different for the step to be possible */
    public Mismatch(Cell cell, Supplier<String> reason) {
        super(null, null, false, false);
        this.cell = cell;
        this.reason = reason;
    }

    public static void unless(boolean holds, Cell cell, Supplier<String> reason) {
        if (!holds) throw new Mismatch(cell, reason);
    }

    public Cell cell() {
        return cell;
    }

    @Override
    public String getMessage() {
        return reason.get();
    }
}

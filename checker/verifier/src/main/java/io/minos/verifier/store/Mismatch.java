package io.minos.verifier.store;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Says that a step is impossible in the present state. A search meets millions of these, so they have no stack. */
public final class Mismatch extends RuntimeException {
    /** The field of a response that the store contradicts. */
    public enum Field {
        /** The revision in the header is one that the store has left behind, or has not reached. */
        REVISION,
        /** No write is left that could bring the store to the revision in the header, or the write must come later. */
        GAP,
        /** A response shows what has changed at the next revision, and no write that is left fits all responses. */
        UNMADE_CHANGE,
        PRESENCE,
        VALUE,
        MOD,
        CREATE,
        VERSION,
        LEASE,
        COUNT,
        MORE,
        DELETED,
        SUCCEEDED,
        /** The response does not fit its request, in any state. */
        SHAPE,
        /** The store had to refuse the request. */
        SUCCESS,
        /** The store had no cause for the error. */
        REFUSAL,
        /** A watch has left out the first change that it had to deliver. */
        FIRST_EVENT,
        /** A watch has left out a later change. */
        NEXT_EVENT,
        /** A watch delivers the changes of one revision in another order than they were made. */
        EVENT_ORDER,
        /** The previous value of a watch's event. */
        PREVIOUS,
        OTHER
    }

    private final Cell cell;
    private final Field field;
    private final Supplier<String> reason;
    private @Nullable KeyVersion due;

    /** @param cell a part of the state that must be different for the step to be possible */
    public Mismatch(Cell cell, Supplier<String> reason) {
        this(cell, Field.OTHER, reason);
    }

    public Mismatch(Cell cell, Field field, Supplier<String> reason) {
        super(null, null, false, false);
        this.field = field;
        this.cell = cell;
        this.reason = reason;
    }

    public static void unless(boolean holds, Cell cell, Supplier<String> reason) {
        if (!holds) throw new Mismatch(cell, reason);
    }

    /** Names the change that a watch had to deliver next. */
    public Mismatch inPlaceOf(@Nullable KeyVersion change) {
        due = change;
        return this;
    }

    public @Nullable KeyVersion due() {
        return due;
    }

    public Cell cell() {
        return cell;
    }

    public Field field() {
        return field;
    }

    @Override
    public String getMessage() {
        return reason.get();
    }
}

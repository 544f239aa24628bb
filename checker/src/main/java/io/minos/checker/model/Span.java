package io.minos.checker.model;

/**
 * An action with the time in which it took effect, as far as is known: after {@code invoked} and before {@code returned}, both
 * positions in the history. An optional span may also never take effect.
 *
 * @param id the operation, for reports; unique
 * @param returned {@link #NEVER} exactly when {@code optional}
 */
public record Span<A>(long id, long invoked, long returned, A action) {
    public static final long NEVER = Long.MAX_VALUE;

    public Span {
        if (returned <= invoked) throw new IllegalArgumentException("#" + id + " returns at " + returned + ", before its invocation at " + invoked);
    }

    public boolean optional() {
        return returned == NEVER;
    }

    public Span<A> with(A other) {
        return new Span<>(id, invoked, returned, other);
    }

    /** Must have taken effect before {@code bound}. */
    public Span<A> returnedBefore(long bound) {
        return new Span<>(id, invoked, bound, action);
    }

    /** The same, but perhaps it never took effect. */
    public Span<A> pending(A unanswered) {
        return new Span<>(id, invoked, NEVER, unanswered);
    }

}

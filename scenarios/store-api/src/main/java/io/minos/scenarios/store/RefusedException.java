package io.minos.scenarios.store;

/**
 * Says that a request of a {@link SimpleStore} has had no effect and never will, such as one that a follower has
 * rejected. If that is not certain, throw any other exception, or a correct store will be reported as INVALID.
 */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1;

    /** @param reason what the store said; it goes into the history */
    public RefusedException(String reason) {
        super(reason);
    }
}

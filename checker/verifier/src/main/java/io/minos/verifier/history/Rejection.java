package io.minos.verifier.history;

/** Says in one line why a history or a certificate proves nothing. */
public final class Rejection extends RuntimeException {
    public Rejection(String reason) {
        super(reason, null, false, false);
    }

    public static void unless(boolean holds, String reason) {
        if (!holds) throw new Rejection(reason);
    }
}

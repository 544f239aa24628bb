package io.minos.nemesis.network;

import java.util.function.Supplier;

/** Marks the times at which Minos, or a program that it runs, may dial nodes past the proxies. Thread-safe. */
public interface DirectAccess {
    /** Is used where nobody needs to know. */
    DirectAccess UNWATCHED = new DirectAccess() {
        @Override
        public <T> T during(Supplier<T> access) {
            return access.get();
        }
    };

    /** Runs the access, which must have opened all its connections when it returns, and returns its result. */
    <T> T during(Supplier<T> access);
}

package io.minos.scenarios.console.internal;

import io.minos.scenarios.process.internal.ShutdownHook;
import java.io.PrintWriter;
import java.util.function.Supplier;

/** Says what is left when something is interrupted, by Ctrl-C or a signal. */
public final class Interruption implements AutoCloseable {
    private final ShutdownHook hook;

    public Interruption(PrintWriter out, Supplier<String> left) {
        hook = new ShutdownHook("interruption", () -> {
            out.println();
            out.println("interrupted; " + left.get());
        });
    }

    @Override
    public void close() {
        hook.cancel();
    }
}

package io.minos.scenarios.launch.console;

import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.process.ShutdownHook;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Supplier;

/** Says what is left when something is interrupted, by Ctrl-C or a signal. */
public final class Interruption implements AutoCloseable {
    private final Runnable announcement;
    private final ShutdownHook hook;

    public Interruption(PrintWriter out, Supplier<String> left) {
        this(out, left, List::of);
    }

    /** @param further supplies lines that follow the one about what is left, unless the work has ended in order */
    public Interruption(PrintWriter out, Supplier<String> left, Supplier<List<String>> further) {
        announcement = () -> {
            out.println();
            out.println("interrupted; " + left.get());
        };
        hook = new ShutdownHook("interruption", () -> {
            announcement.run();
            further.get().forEach(out::println);
        });
    }

    @Override
    public void close() {
        if (hook.cancel() && GracePeriod.hasBegun()) announcement.run();
    }
}

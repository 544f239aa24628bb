package io.minos.nemesis.fault.definition;

import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Does several things, each whatever happens to the others, and fails in the end with the first failure. */
public final class Attempts {
    private @Nullable IOException first;

    public interface Step {
        void run() throws IOException;
    }

    public interface StepOn<T> {
        void run(T item) throws IOException;
    }

    /** Runs the step on each item of a copy, so the step may remove its item. */
    public static <T> void each(Collection<T> items, StepOn<T> step) throws IOException {
        Attempts attempts = new Attempts();
        List.copyOf(items).forEach(item -> attempts.attempt(() -> step.run(item)));
        attempts.finish();
    }

    /** Does the same on all items side by side. Each step must have a deadline of its own. */
    public static <T> void together(Collection<T> items, StepOn<T> step) throws IOException {
        Attempts attempts = new Attempts();
        Executor threads = items.size() < 2 ? Runnable::run : task -> Daemons.start("nemesis-together", task);
        List.copyOf(items).stream()
                .map(item -> CompletableFuture.runAsync(() -> attempts.attempt(() -> step.run(item)), threads))
                .toList().forEach(CompletableFuture::join);
        attempts.finish();
    }

    public boolean attempt(Step step) {
        try {
            step.run();
            return true;
        } catch (IOException e) {
            note(e);
        } catch (RuntimeException e) {
            note(new IOException(e));
        }
        return false;
    }

    private synchronized void note(IOException e) {
        if (first == null) {
            first = e;
        } else {
            first.addSuppressed(e);
        }
    }

    public void finish() throws IOException {
        if (first != null) {
            throw first;
        }
    }
}

package io.minos.nemesis.internal;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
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

    private void note(IOException e) {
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

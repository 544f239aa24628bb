package io.minos.nemesis.internal.threads;

/** Waits for callers that cannot throw an {@link InterruptedException}. An interrupt always stays pending. */
public final class Waits {
    /** Something that blocks. */
    public interface Blocking {
        void run() throws InterruptedException;
    }

    private Waits() {}

    /** Returns false if an interrupt has ended the wait. */
    public static boolean unlessInterrupted(Blocking wait) {
        try {
            wait.run();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}

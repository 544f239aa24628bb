package io.minos.scenarios.process;

import java.io.IOException;

/** The rest between two looks at something that is not yet what it shall be. */
public final class Pause {
    private static final long POLL_MILLIS = 25;

    private Pause() {}

    /** @throws IOException the thread was interrupted, which it stays */
    public static void brief() throws IOException {
        millis(POLL_MILLIS);
    }

    /** The same for so long. */
    public static void millis(long millis) throws IOException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}

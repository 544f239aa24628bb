package io.minos.scenarios.launch;

import java.io.Closeable;
import java.io.IOException;

/** A caller that is interrupted has to clean up first. */
public final class Interrupts {
    private Interrupts() {}

    /** The thread counts as interrupted only afterwards. */
    public static void without(Closeable cleaning) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            cleaning.close();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

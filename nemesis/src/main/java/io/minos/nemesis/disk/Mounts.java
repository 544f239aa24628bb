package io.minos.nemesis.disk;

import io.minos.nemesis.process.Host;
import java.io.IOException;

/** Tells whether this machine lets Minos mount a small file system for each node, as {@link NodeDisks#open} tries to. */
public final class Mounts {
    /** The mount exists only in the namespace of this one command. */
    private static final String PROBE = "unshare --mount mount -t tmpfs probe /tmp"
            + " || unshare --user --map-root-user --mount mount -t tmpfs probe /tmp";
    private static final boolean POSSIBLE = probe();

    private Mounts() {}

    public static boolean arePossible() {
        return POSSIBLE;
    }

    private static boolean probe() {
        try {
            Host.HERE.run(PROBE);
            return true;
        } catch (IOException notAllowed) {
            return false;
        }
    }
}

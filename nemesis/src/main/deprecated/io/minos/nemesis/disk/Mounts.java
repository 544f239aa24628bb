package io.minos.nemesis.disk;

import io.minos.nemesis.internal.canary.Canary;

/** @deprecated Ask the plan whether {@code disk-full} is possible. */
@Deprecated
public final class Mounts {
    private Mounts() {}

    public static boolean arePossible() {
        return Canary.SMALL_DISKS.passes();
    }
}

package io.minos.nemesis.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Asks the kernel whether a fault has let go of a process. */
public final class Tracers {
    private Tracers() {}

    /** Returns whether a debugger or strace is attached to the process, which must exist. */
    public static boolean isTraced(long pid) throws IOException {
        return !Files.readAllLines(Path.of("/proc/" + pid + "/status")).contains("TracerPid:\t0");
    }
}

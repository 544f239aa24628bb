package io.minos.nemesis.disk;

import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The nodes' disks as devices that fail: an ext4 on a loop device each, whose image lies in the memory below it. They fail by the kernel's own doing, with all that
 * follows from it for a process that uses them.
 */
public final class Devices {
    /**
     * A file at the top of each disk, synced when the disk is made, which every power cut must leave. A sync at the time
     * of the cut would commit the journal, and with it the creations and renames that the node has not synced.
     */
    public static final String SYNCED = "power-cut-synced";

    static final String MAKE =
            ShellScripts.read(Devices.class, "make-device.sh").replace("SYNCED_FILE", SYNCED);
    private static final String MISSING = ShellScripts.read(Devices.class, "devices-missing.sh");
    /** The ioctl EXT4_IOC_SHUTDOWN: from now on nothing reaches the device, not even the journal. */
    private static final String CUT_POWER = "for disk; do xfs_io -x -c shutdown \"$disk\" || exit 1; done";

    private static final String FAIL = ShellScripts.read(Devices.class, "fail-device.sh");
    private static final String MOUNT_AGAIN = ShellScripts.read(Devices.class, "mount-again.sh");

    private final NodeDisks disks;

    Devices(NodeDisks disks) {
        this.disks = disks;
    }

    /** What this machine lacks for them, and what to do; empty: nothing. */
    public static Optional<String> missing() {
        try {
            return Exec.of("sh", "-c", MISSING).output().lines().findFirst();
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** All of these at once: what was not synced is lost, and no call to them succeeds until {@link #mountAgain}. */
    public void cutPower(Collection<String> nodes) throws IOException {
        run(CUT_POWER, nodes);
    }

    /** The file system finds an error and turns read-only, whoever has files open; until {@link #mountAgain}. */
    public void turnReadOnly(String node) throws IOException {
        run(FAIL, List.of(node));
    }

    /** As after a boot: what the journal has is repeated, errors are repaired, and the disk works. No process may have files there; it is waited for some seconds. */
    public void mountAgain(String node) throws IOException {
        run(MOUNT_AGAIN, List.of(node));
    }

    private void run(String script, Collection<String> nodes) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", script, "minos-device"));
        nodes.forEach(node -> command.add(disks.disk(node).toString()));
        Exec.of(disks.wrap(command)).output();
    }
}

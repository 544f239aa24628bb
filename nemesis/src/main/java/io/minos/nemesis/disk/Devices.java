package io.minos.nemesis.disk;

import io.minos.nemesis.process.Commands;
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

    /** Arguments: size and mount point of a tmpfs, which gets the image and is then covered by it. An error turns the file system read-only, as most systems have it. */
    static final String MAKE = """
            truncate -s "$1" "$2/image" && mkfs.ext4 -q -m 0 -b 4096 -e remount-ro "$2/image" && mount -o loop,discard,commit=300 "$2/image" "$2" &&
              touch "$2/%1$s" && sync "$2/%1$s"
            """.formatted(SYNCED);
    /** The first line is the complaint. */
    private static final String MISSING = """
            [ -w /dev/loop-control ] || echo 'needs root and loop devices'
            command -v mkfs.ext4 >/dev/null || echo 'needs mkfs.ext4: apt install e2fsprogs'
            command -v xfs_io >/dev/null || echo 'needs xfs_io: apt install xfsprogs'
            """;
    /** The ioctl EXT4_IOC_SHUTDOWN: from now on nothing reaches the device, not even the journal. */
    private static final String CUT_POWER = "for disk; do xfs_io -x -c shutdown \"$disk\" || exit 1; done";
    private static final String FAIL = """
            device=$(readlink -f "/sys/dev/block/$(mountpoint -d "$1")") && echo 'an error that Minos injects' >"/sys/fs/ext4/${device##*/}/trigger_fs_error"
            """;
    /** As long as the image can be seen, it is not mounted. Who was killed may hold a file for a moment longer. */
    private static final String MOUNT_AGAIN = """
            tries=0
            until [ -e "$1/image" ]; do
              said=$(umount "$1" 2>&1) && continue
              tries=$((tries + 1)); [ $tries -lt 50 ] || { echo "$said"; exit 1; }
              sleep 0.1
            done
            said=$(e2fsck -p "$1/image" 2>&1); [ $? -lt 4 ] || { echo "$said"; exit 1; }
            mount -o loop,discard,commit=300 "$1/image" "$1"
            """;

    private final NodeDisks disks;

    Devices(NodeDisks disks) {
        this.disks = disks;
    }

    /** What this machine lacks for them, and what to do; empty: nothing. */
    public static Optional<String> missing() {
        try {
            return Commands.run(List.of("sh", "-c", MISSING)).lines().findFirst();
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
        Commands.run(disks.wrap(command));
    }
}

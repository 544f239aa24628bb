package io.minos.nemesis.disk.fault;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.fault.trigger.LogWatch.Sign;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The node's file system finds an error and turns read-only under it, as ext4 does on most systems. Like those it needs a restart: healing ends what is left of the node,
 * repairs its disk and starts it.
 */
public final class ReadOnlyDisk implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.DISK, ReadOnlyDisk::new)
            .needs(Capability.DISKS)
            .traits(FaultTrait.WRITE_PROTECTS_DISK)
            .by(Mechanism.DEVICES)
            .drawn(Role.PROCEDURE.of(0.5, LEADER, FOLLOWER))
            .says(
                    "The targets' file systems turn read-only and lose what was not synced, until a repair and a restart.",
                    """
                    Each node gets ext4 on a loop device, which needs root, mkfs.ext4 and xfs_io. Writes fail with \
                    EROFS or EIO.
                    """,
                    SharedHelp.REFUSED_WRITES);

    /** Some kernels, such as Linux 6.12, shut such a file system down, and its writes then fail with EIO. */
    private static final Pattern READ_ONLY =
            Pattern.compile("(?i)read-only file ?system|EROFS|input/output error|\\bEIO\\b");

    private final NodeDisks disks;
    private final Capabilities cluster;
    private final BooleanSupplier overlapped;
    private final List<String> targets;
    private final Set<String> broken = new LinkedHashSet<>();
    private final Map<String, DiskSymptoms> symptoms = new LinkedHashMap<>();
    private final Set<String> ended = new LinkedHashSet<>();

    ReadOnlyDisk(Injection it) {
        disks = it.disks();
        cluster = it.cluster();
        targets = it.targets();
        overlapped = it.overlapped();
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(targets, node -> seen.accept(turn(node)));
    }

    private Evidence turn(String node) throws IOException {
        Path probe = disks.diskFromHere(node).resolve("read-only-probe");
        Files.writeString(probe, node);
        symptoms.put(
                node,
                new DiskSymptoms(
                        cluster,
                        node,
                        Sign.of(READ_ONLY),
                        () -> cluster.writes().takesWrites(node)
                                ? Optional.empty()
                                : Optional.of("none was acknowledged"),
                        overlapped));
        broken.add(node);
        disks.failing().turnReadOnly(node);
        try {
            Files.writeString(probe, node);
            return Evidence.against("disk", node + ": a write still succeeds");
        } catch (IOException e) {
            return Evidence.proof(
                    "disk",
                    node + ": a write succeeded before and fails now: "
                            + (e instanceof FileSystemException failure ? failure.getReason() : e.getMessage()));
        }
    }

    @Override
    public void observe(Consumer<Evidence> seen) {
        for (String node : broken) {
            symptoms.get(node).observe(seen);
            if (cluster.pid(node).isEmpty() && ended.add(node)) {
                seen.accept(Evidence.note("process", node + "'s process has ended while its disk was read-only"));
            }
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        symptoms.values().forEach(node -> attempts.attempt(() -> node.conclude(seen)));
        attempts.attempt(() -> observe(seen));
        for (String node : List.copyOf(broken)) {
            if (attempts.attempt(() -> repair(node))) {
                broken.remove(node);
                seen.accept(Evidence.note("process", node + " was started again on its repaired disk"));
            }
        }
        attempts.finish();
    }

    private void repair(String node) throws IOException {
        if (cluster.pid(node).isPresent()) {
            cluster.processes().kill(node);
        }
        disks.failing().mountAgain(node);
        cluster.processes().start(node);
    }
}

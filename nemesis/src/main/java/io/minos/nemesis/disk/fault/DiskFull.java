package io.minos.nemesis.disk.fault;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.OlderProfiles;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.Ballast;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.etcd.EtcdHelp;
import io.minos.nemesis.etcd.QuotaFull;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.fault.trigger.LogWatch.Sign;
import io.minos.nemesis.process.fault.Kill;
import io.minos.nemesis.threads.Deadline;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's file system is full. The proof is that it refuses a write, and that the node runs into that. A store may
 * live for a while on space that it took beforehand, as etcd does, so Minos keeps writing to it.
 */
public final class DiskFull implements Fault {
    /** Bytes that it leaves free. */
    private static final Parameter<Long> LEAVE = Parameters.bytes("leave", "0")
            .means("This many bytes of the file system stay free.");
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.DISK, DiskFull::fault, LEAVE, Parameters.QUOTA)
            .needs(Capability.DISKS)
            .traits(FaultTrait.FILLS_DISK).by(Mechanism.SMALL_DISKS)
            .drawn(Role.PROCEDURE.of(2.5, LEADER, FOLLOWER).with("quota", "true", "true", "false").withoutLargeValues())
            .says("The targets' file systems or the store's quota are full, which Minos probes by writing 16 KiB.",
                    EtcdHelp.FULL_DISK,
                    SharedHelp.REFUSED_WRITES);

    public static final String PROBE_KEY = "minos/disk-full/probe";
    private static final int PROBE_BYTES = 16 * 1024;
    /** What a file system may round up. */
    private static final long ROUNDING_BYTES = 64 * 1024;
    /** The node may free some of its disk just when it is looked at; the ballast then grows. */
    private static final Duration FULL_WITHIN = Duration.ofSeconds(5);

    private static final long LOOK_MILLIS = 50;
    private static final long BALLAST_BYTES = 4 << 20;
    private static final Logger log = LoggerFactory.getLogger(DiskFull.class);

    private final NodeDisks disks;
    private final Capabilities cluster;
    private final BooleanSupplier overlapped;
    private final List<String> targets;
    private final long leaveBytes;
    private final Map<String, Ballast> ballasts = new LinkedHashMap<>();
    private final Map<String, DiskSymptoms> symptoms = new LinkedHashMap<>();
    private final Set<String> shrunk = new LinkedHashSet<>();
    private final Set<String> noted = new LinkedHashSet<>();

    DiskFull(NodeDisks disks, Capabilities cluster, List<String> targets, long leaveBytes,
            BooleanSupplier overlapped) {
        this.overlapped = overlapped;
        this.disks = disks;
        this.cluster = cluster;
        this.targets = List.copyOf(targets);
        this.leaveBytes = leaveBytes;
    }

    private static Fault fault(Injection it) {
        if (Parameters.QUOTA.in(it.parameters()) && it.cluster().writes().hasSmallQuota()) {
            return new QuotaFull(it.cluster(), it.targets(), it.disks().bytesEach(), Optional.of(new Kill(it.cluster(), it.targets())));
        }
        return it.disks().bounded()
                ? new DiskFull(it.disks(), it.cluster(), it.targets(), LEAVE.in(it.parameters()), it.overlapped())
                : new QuotaFull(it.cluster(), it.targets(), it.disks().bytesEach(), Optional.empty());
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(targets, node -> seen.accept(fill(node)));
    }

    private Evidence fill(String node) throws IOException {
        var noticed = new DiskSymptoms(cluster, node, noSpace(cluster), () -> cluster.writes().put(node, PROBE_KEY, new byte[PROBE_BYTES]), overlapped);
        if (leaveBytes == 0) shrink(node);
        Ballast ballast = Ballast.load(disks.diskFromHere(node), leaveBytes);
        symptoms.put(node, noticed);
        ballasts.put(node, ballast);
        return leaveBytes > 0 ? nearlyFull(node, ballast) : full(node, ballast);
    }

    /** A smaller disk is full at once, where a gigabyte of ballast would take seconds and as much memory. */
    private void shrink(String node) {
        File disk = disks.diskFromHere(node).toFile();
        long bytes = disk.getTotalSpace() - disk.getFreeSpace() + BALLAST_BYTES;
        try {
            if (bytes < disks.bytesEach() && disks.resize(node, bytes)) shrunk.add(node);
        } catch (IOException keepsItsSize) {
            log.debug("{}'s disk is filled at its whole size: {}", node, keepsItsSize.getMessage());
        }
    }

    /** The store's profile says how it names a full disk. Without one, the words of every built-in store count. */
    static Sign noSpace(Capabilities cluster) {
        LogFormat logs = cluster.find(LogFormat.class).orElseGet(() -> OlderProfiles.of("").logs());
        return line -> logs.patterns(LineKind.NO_SPACE).stream().filter(pattern -> pattern.isSurelyIn(line))
                .findFirst().flatMap(pattern -> pattern.find(line));
    }

    private Evidence nearlyFull(String node, Ballast ballast) throws IOException {
        boolean filled = Deadline.await(FULL_WITHIN, () -> ballast.usableBytes() <= leaveBytes + ROUNDING_BYTES);
        return filled ? Evidence.proof("disk", state(node, ballast)) : Evidence.against("disk", state(node, ballast) + ", more than the " + leaveBytes + " to be left");
    }

    private static Evidence full(String node, Ballast ballast) throws IOException {
        Deadline deadline = Deadline.after(FULL_WITHIN);
        Optional<String> refusal = ballast.refusal();
        while (refusal.isEmpty() && !deadline.hasPassed() && Deadline.pause(LOOK_MILLIS)) {
            refusal = ballast.refusal();
        }
        return refusal.isPresent()
                ? Evidence.proof("disk", state(node, ballast) + ", a write fails: " + refusal.get())
                : Evidence.against("disk", state(node, ballast) + ", and a write succeeds");
    }

    private static String state(String node, Ballast ballast) throws IOException {
        return node + ": " + ballast.bytes() + " bytes of ballast, " + ballast.usableBytes() + " bytes left";
    }

    @Override
    public void observe(Consumer<Evidence> seen) {
        Set<String> alarms = cluster.writes().noSpaceAlarms();
        for (String node : ballasts.keySet()) {
            if (alarms.contains(node) && noted.add("alarm " + node)) {
                seen.accept(Evidence.note("alarm", "the store reports a lack of space for " + node));
                symptoms.get(node).found("has raised an alarm", seen);
            }
            if (cluster.pid(node).isEmpty() && noted.add("death " + node)) {
                seen.accept(Evidence.note("process", node + "'s process has ended while its disk was full"));
            }
            symptoms.get(node).observe(seen);
        }
    }

    /** A node that died of its full disk is started again; that it died stays in the record. */
    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        attempts.attempt(() -> observe(seen));
        symptoms.values().forEach(node -> attempts.attempt(() -> node.conclude(seen)));
        for (Map.Entry<String, Ballast> node : ballasts.entrySet()) {
            attempts.attempt(() -> node.getValue().release());
        }
        for (String node : List.copyOf(shrunk)) {
            if (attempts.attempt(() -> disks.resize(node, disks.bytesEach()))) shrunk.remove(node);
        }
        for (String node : ballasts.keySet()) {
            attempts.attempt(() -> startIfDead(node, seen));
        }
        if (!ballasts.isEmpty()) {
            attempts.attempt(() -> cluster.writes().recoverSpace(PROBE_KEY));
        }
        attempts.finish();
        ballasts.clear();
    }

    private void startIfDead(String node, Consumer<Evidence> seen) throws IOException {
        if (cluster.pid(node).isEmpty()) {
            cluster.processes().start(node);
            seen.accept(Evidence.note("process", node + " was started again"));
        }
    }
}

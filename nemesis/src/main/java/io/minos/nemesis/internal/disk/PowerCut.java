package io.minos.nemesis.internal.disk;

import static io.minos.nemesis.internal.Aim.ALL;
import static io.minos.nemesis.internal.Aim.FOLLOWER;
import static io.minos.nemesis.internal.Aim.LEADER;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.Devices;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.internal.Attempts;
import io.minos.nemesis.internal.DrawRule.Role;
import io.minos.nemesis.internal.Fault;
import io.minos.nemesis.internal.FaultDefinition;
import io.minos.nemesis.internal.FaultDefinition.Mechanism;
import io.minos.nemesis.internal.FaultDefinition.Part;
import io.minos.nemesis.internal.Injection;
import io.minos.nemesis.internal.process.Kill;
import io.minos.nemesis.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The machines lose power, all at the same moment: the processes are gone, and of what they wrote only what was synced is left. A killed process alone loses nothing, since
 * the system still writes it. Healing starts the nodes on what they have.
 */
public final class PowerCut implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.PROCESS, PowerCut::new)
            .needs(Capability.PROCESSES, Capability.DISKS)
            .traits(FaultTrait.ENDS_PROCESS, FaultTrait.CRASHES, FaultTrait.LOSES_UNSYNCED_DATA).by(Mechanism.DEVICES)
            .drawn(Role.OUTAGE.of(4, LEADER, FOLLOWER, ALL, ALL, ALL))
            .says("The targets lose power: they are killed, and unsynced data is lost.");

    private static final String WRITTEN = "power-cut-written";

    private final NodeDisks disks;
    private final Capabilities cluster;
    private final List<String> targets;
    private final Kill kill;
    private final Set<String> dark = new LinkedHashSet<>();

    PowerCut(Injection it) {
        this(it, it.targets());
    }

    PowerCut(Injection it, List<String> nodes) {
        disks = it.disks();
        cluster = it.cluster();
        targets = leaderLast(nodes, it.cluster().leader());
        kill = new Kill(it.cluster(), targets);
    }

    /** So it is also started last, and the others begin without what only it has: that must be nothing which the store has acknowledged. */
    static List<String> leaderLast(List<String> targets, Optional<String> leader) {
        return targets.stream().sorted(Comparator.comparing(node -> leader.equals(Optional.of(node)))).toList();
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Devices devices = disks.failing();
        Attempts attempts = new Attempts();
        for (String node : targets) {
            attempts.attempt(() -> stop(node));
        }
        for (String node : targets) {
            attempts.attempt(() -> requireData(node, seen));
            attempts.attempt(() -> Files.writeString(disks.diskFromHere(node).resolve(WRITTEN), node));
        }
        dark.addAll(targets);
        attempts.attempt(() -> devices.cutPower(targets));
        List<Evidence> ended = new ArrayList<>();
        attempts.attempt(() -> kill.inject(ended::add));
        for (String node : targets) {
            attempts.attempt(() -> seen.accept(look(node)));
        }
        ended.forEach(seen); // what the disk lost says more
        attempts.finish();
    }

    /** A node that keeps its files elsewhere is only killed, and loses nothing of what it has not synced. */
    private void requireData(String node, Consumer<Evidence> seen) throws IOException {
        try (Stream<Path> files = Files.walk(disks.dataDirFromHere(node))) {
            if (files.noneMatch(Files::isRegularFile)) {
                seen.accept(Evidence.against("disk", node + " has no file on the disk that lost power; it must keep its data in the directory that Minos gives it"));
            }
        }
    }

    /** Without power nobody sees a disk fail, and tells others or his log. */
    private void stop(String node) throws IOException {
        if (cluster.pid(node).isPresent()) {
            Signal.STOP.send(cluster.pid(node).getAsLong());
        }
    }

    private Evidence look(String node) throws IOException {
        disks.failing().mountAgain(node);
        dark.remove(node);
        Path disk = disks.diskFromHere(node);
        boolean kept = Files.exists(disk.resolve(Devices.SYNCED));
        boolean lost = Files.notExists(disk.resolve(WRITTEN)) || Files.size(disk.resolve(WRITTEN)) == 0;
        Files.deleteIfExists(disk.resolve(WRITTEN));
        String detail = node + ": what was synced before is " + (kept ? "there" : "gone") + ", and what was only written is " + (lost ? "gone" : "there");
        return kept && lost ? Evidence.proof("disk", detail) : Evidence.malfunction("disk", detail);
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts.each(dark, node -> seen.accept(look(node)));
        kill.heal(seen);
    }
}

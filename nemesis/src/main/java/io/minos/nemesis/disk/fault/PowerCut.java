package io.minos.nemesis.disk.fault;

import static io.minos.nemesis.fault.definition.Aim.ALL;
import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.DroppedChange;
import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.Devices;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.disk.crash.CrashState;
import io.minos.nemesis.disk.crash.CrashedDisk;
import io.minos.nemesis.disk.crash.RecordedDisk;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.CrashParameters;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.process.Signal;
import io.minos.nemesis.process.fault.Kill;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The machines lose power, all at the same moment: the processes are gone, and what they have not synced may be lost. A killed process alone loses nothing, since
 * the system still writes it. Healing starts the nodes on what they have.
 */
public final class PowerCut implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(
                    Part.PROCESS, PowerCut::new, CrashParameters.STATE, CrashParameters.POSIX)
            .needs(Capability.PROCESSES, Capability.DISKS)
            .traits(FaultTrait.ENDS_PROCESS, FaultTrait.CRASHES, FaultTrait.LOSES_UNSYNCED_DATA)
            .by(Mechanism.RECORDER)
            .drawn(Role.OUTAGE.of(4, LEADER, FOLLOWER, ALL, ALL, ALL))
            .says("The targets lose power: they are killed, and some or all unsynced data is lost.", """
                    The targets die at the same time. Healing restarts them, the leader last.
                    The state says which unsynced changes survive, from nothing to everything. With posix: true, only \
                    what POSIX guarantees counts as durable. docs/reference/crash-states.md describes each state.
                    Evidence: the process is gone, and Minos has seen it write to its data directory. The report \
                    lists the dropped changes.
                    """);

    private static final int SET_UP_AT_RISK_ONE_IN = 4;
    private static final int SLOW_SYNC_MILLIS = 50;
    private static final int LAST_SYNC_MILLIS = 100;
    private static final Duration RECOVERS_WITHIN = Duration.ofSeconds(10);
    private static final String WRITTEN = "power-cut-written";

    private final Injection injection;
    private final NodeDisks disks;
    private final Capabilities cluster;
    private final List<String> targets;
    private final Kill kill;
    private final Set<String> dark = new LinkedHashSet<>();
    private List<String> synced = List.of();
    private boolean isAimed = true;

    PowerCut(Injection it) {
        this(it, it.targets());
        isAimed = !it.trigger().moment().stream().allMatch(new Moment.InEpisode("")::equals);
    }

    PowerCut(Injection it, List<String> nodes) {
        injection = it;
        disks = it.disks();
        cluster = it.cluster();
        targets = nodes.size() < 2 ? nodes : leaderLast(nodes, it.cluster().leader());
        kill = new Kill(it, targets);
        kill.startLast(targets.stream().reduce((earlier, later) -> later));
    }

    /** Notes that the tracer has synced this file, which the recorder cannot see. */
    void keep(String file) {
        synced = List.of(file);
    }

    /** So it is also started last, and the others begin without what only it has: that must be nothing which the store has acknowledged. */
    static List<String> leaderLast(List<String> targets, Optional<String> leader) {
        return targets.stream()
                .sorted(Comparator.comparing(node -> leader.equals(Optional.of(node))))
                .toList();
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Optional<RecordedDisks> recorded = cluster.find(RecordedDisks.class);
        Optional<Devices> devices = recorded.isPresent() ? Optional.empty() : Optional.of(disks.failing());
        Attempts attempts = new Attempts();
        recorded.ifPresent(this::holdSyncs);
        targets.forEach(node -> attempts.attempt(() -> stop(node)));
        targets.forEach(node -> attempts.attempt(() -> requireData(node, seen)));
        devices.ifPresent(failing -> shutDown(failing, attempts));
        List<Evidence> ended = new ArrayList<>();
        attempts.attempt(() -> kill.inject(ended::add));
        // One file that the first start left unsynced would otherwise end most runs at their first power cut.
        if (!CrashParameters.needRecorder(injection.parameters())
                && injection.random().nextInt(SET_UP_AT_RISK_ONE_IN) > 0) {
            recorded.ifPresent(all -> all.all().forEach(RecordedDisk::writeBackSetUp));
        }
        // Nodes that lose power together must all lack a write before the cluster loses it.
        CrashState state =
                CrashParameters.state(injection.parameters()).orElseGet(() -> CrashState.draw(injection.random()));
        for (String node : targets) {
            attempts.attempt(
                    () -> seen.accept(recorded.isPresent() ? drop(recorded.get().of(node), node, state) : look(node)));
        }
        ended.forEach(seen); // what the disk lost says more
        attempts.finish();
    }

    /**
     * A node's last sync never ends, so a response that does not wait for it reaches the client. The sync before it is
     * slow, so writes arrive that it does not save. A power cut that is aimed at a trigger or an I/O point comes at once.
     */
    private void holdSyncs(RecordedDisks recorded) {
        targets.forEach(node -> recorded.of(node).holdSyncs(false));
        if (isAimed) return;
        Deadline.pause(SLOW_SYNC_MILLIS);
        targets.forEach(node -> recorded.of(node).holdSyncs(true));
        Deadline.pause(LAST_SYNC_MILLIS);
    }

    private void shutDown(Devices devices, Attempts attempts) {
        for (String node : targets) {
            attempts.attempt(() -> Files.writeString(disks.diskFromHere(node).resolve(WRITTEN), node));
        }
        dark.addAll(targets);
        attempts.attempt(() -> devices.cutPower(targets));
    }

    private Evidence drop(RecordedDisk disk, String node, CrashState state) throws IOException {
        if (cluster.pid(node).isPresent()) {
            return Evidence.malfunction("disk", node + " still runs, so its files were left as they are");
        }
        CrashedDisk crashed =
                disk.cutPower(state, CrashParameters.POSIX.in(injection.parameters()), synced, injection.random());
        String lost = crashed.describe(injection.id(), node, cluster.nodes().commandOutputs());
        if (!disk.unseen().isEmpty()) {
            return unseen(node, disk.unseen()).stating(crashed.facts(node));
        } else if (!disk.wasUsed()) {
            return Evidence.against("disk", "Minos has not seen " + node + " write to its data directory");
        }
        disk.outside().watchReads();
        lost += disk.outside()
                .changed()
                .map(file -> ". Its files elsewhere, such as " + file + ", did not lose power")
                .orElse("");
        return Evidence.proof("disk", lost)
                .stating(crashed.facts(node))
                .with(
                        CrashParameters.DRAWN,
                        List.of(JsonNodeFactory.instance.objectNode().put("state", state.text())));
    }

    /** Such changes survive whether or not they were synced, so a store that never syncs would pass. */
    private static Evidence unseen(String node, List<String> paths) {
        String first = paths.get(0).isEmpty() ? "the data directory" : paths.get(0);
        return Evidence.malfunction(
                "disk",
                "Minos could not see how " + first
                        + (paths.size() > 1 ? " and " + Quantity.of(paths.size() - 1, "other file") : "") + " of "
                        + node
                        + " changed, so the power cut kept those changes; let only the node's own processes write there, and"
                        + " move no files in or out, or cut the power with state: ext4");
    }

    /** A node that keeps its files elsewhere is only killed, and loses nothing of what it has not synced. */
    private void requireData(String node, Consumer<Evidence> seen) throws IOException {
        Optional<Path> outside = cluster.find(RecordedDisks.class)
                .flatMap(all -> all.of(node).outside().changed());
        try (Stream<Path> files = Files.walk(disks.dataDirFromHere(node))) {
            if (files.noneMatch(Files::isRegularFile)) {
                seen.accept(Evidence.against(
                        "disk",
                        node
                                + " has no file on the disk that lost power; it must keep its data in the directory that Minos gives it"
                                + outside.map(file -> ", and not in " + file).orElse("")));
            }
        }
    }

    /** Without power nobody sees a disk fail, and tells others or his log. */
    private void stop(String node) throws IOException {
        OptionalLong pid = cluster.pid(node);
        if (pid.isPresent()) {
            Signal.STOP.send(pid.getAsLong());
        }
    }

    private Evidence look(String node) throws IOException {
        disks.failing().mountAgain(node);
        dark.remove(node);
        Path disk = disks.diskFromHere(node);
        if (CrashParameters.needRecorder(injection.parameters())) {
            return Evidence.malfunction(
                    "disk",
                    node + " is on ext4, which chooses the crash state itself, because"
                            + " another fault needs ext4, or the recorder does not work here; see 'minos doctor'");
        }
        boolean kept = Files.exists(disk.resolve(Devices.SYNCED));
        boolean lost = Files.notExists(disk.resolve(WRITTEN)) || Files.size(disk.resolve(WRITTEN)) == 0;
        Files.deleteIfExists(disk.resolve(WRITTEN));
        String detail = node + ": what was synced before is " + (kept ? "there" : "gone")
                + ", and what was only written is " + (lost ? "gone" : "there");
        if (!kept || !lost) return Evidence.malfunction("disk", detail);
        return Evidence.proof("disk", detail)
                .stating(EvidenceFacts.dropped(node, List.of(DroppedChange.unknown(node))));
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts.each(dark, node -> seen.accept(look(node)));
        kill.heal(seen);
        cluster.find(RecordedDisks.class).ifPresent(recorded -> requireRecoveryFromData(recorded, seen));
    }

    /** The power cut has missed a node that recovers from a file outside its data directory. */
    private void requireRecoveryFromData(RecordedDisks recorded, Consumer<Evidence> seen) {
        List<String> watched = targets.stream()
                .filter(node -> recorded.of(node).outside().changed().isPresent())
                .toList();
        Deadline.await(
                RECOVERS_WITHIN,
                () -> watched.stream()
                        .allMatch(node ->
                                cluster.pid(node).isEmpty() || cluster.nodes().answers(node, Duration.ofSeconds(1))));
        for (String node : watched) {
            recorded.of(node)
                    .outside()
                    .neededForRecovery()
                    .ifPresent(file -> seen.accept(Evidence.against(
                            "disk",
                            node + " keeps " + file
                                    + " outside its data directory, where it does not lose power; move it"
                                    + " into {data}")));
        }
    }
}

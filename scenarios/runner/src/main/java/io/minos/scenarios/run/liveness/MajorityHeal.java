package io.minos.scenarios.run.liveness;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.measure.liveness.LivenessNotes;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Heals a majority with the most stale node in it, and waits until that serves, as TigerBeetle's liveness mode does.
 * Taking a node away may cause an election, which cures many hangs. So the first step only heals, and further nodes are
 * taken away only after all healed ones have served.
 */
public final class MajorityHeal {
    /** If all nodes are healed, the recovery that follows continues the wait. */
    private static final Duration ALL_SERVE_WITHIN = Duration.ofSeconds(20);

    /** A fault that the load has left in force. */
    public record OpenFault(FaultSpec spec, List<String> targets, Runnable heal) {

        /** A node that is only partly cut off may disturb the others, and few stores guarantee progress then. */
        public static boolean isolates(FaultSpec spec) {
            return spec.facts().has(FaultTrait.CRASHES)
                    || spec.kind() == FaultKind.PAUSE
                    || (spec.kind() == FaultKind.PARTITION && !spec.namesItsNodes());
        }
    }

    /** Takes the nodes away that a bare majority does not need. */
    public interface Injector {
        /** Injects a fault that lasts until the full heal, and returns false if it has no target. */
        boolean inject(FaultSpec fault);
    }

    private final HangMonitor monitor;
    private final Capabilities cluster;
    private final Guarantees guarantees;
    private final LivenessClients clients;
    private final Injector injector;
    private boolean hasStalled;

    public MajorityHeal(HangMonitor monitor, Guarantees guarantees, LivenessClients clients, Injector injector) {
        this.monitor = monitor;
        this.cluster = monitor.cluster().capabilities();
        this.guarantees = guarantees;
        this.clients = clients;
        this.injector = injector;
    }

    /** Performs both steps, and returns whether a bare majority serves now. The caller heals the rest. */
    public boolean perform(List<OpenFault> open) throws InterruptedException {
        return perform(open, mostStale(monitor.faults()));
    }

    /** Does the same with this node in the majority; with any node if it is empty. */
    public boolean perform(List<OpenFault> open, String stale) throws InterruptedException {
        List<String> nodes = cluster.names();
        List<OpenFault> kept = missedMemberChange() ? List.of() : kept(open, stale, (nodes.size() - 1) / 2);
        Daemons.runSideBySide(
                "heal",
                open.stream()
                        .filter(one -> !kept.contains(one))
                        .map(OpenFault::heal)
                        .toList());
        List<String> healed = nodes.stream()
                .filter(node -> kept.stream().noneMatch(fault -> fault.targets().contains(node)))
                .toList();
        Optional<String> obstacle = obstacle(monitor.faults(), guarantees).or(() -> startDead(healed));
        if (obstacle.isPresent()) {
            skip(obstacle.get());
        } else if (kept.isEmpty() && !clients.awaitService(healed, ALL_SERVE_WITHIN)) {
            skip("not all nodes served within " + ALL_SERVE_WITHIN.toSeconds() + " s");
        } else if (kept.isEmpty() || requireProgress(healed)) {
            return reduceToBareMajority(healed, stale);
        }
        return false;
    }

    /** Returns whether a majority was tried, and did not serve. */
    public boolean hasStalled() {
        return hasStalled;
    }

    /** Returns the node that has been under a fault for longest, or else the one that was healed last, if any. */
    static String mostStale(List<RecordedFault> faults) {
        return faults.stream()
                .filter(fault -> fault.mayHave(
                        FaultTrait.ENDS_PROCESS, FaultTrait.STALLS, FaultTrait.CUTS_LINKS, FaultTrait.FAILS_DISK))
                .min(Comparator.comparing(
                                (RecordedFault fault) -> fault.targets().size() > 1)
                        .thenComparing(RecordedFault::healedNanos, Comparator.reverseOrder())
                        .thenComparing(RecordedFault::injectedNanos))
                .map(fault -> fault.targets().get(0))
                .orElse("");
    }

    /** Returns the faults that stay in force: the latest that isolate a minority without the stale node. */
    static List<OpenFault> kept(List<OpenFault> open, String stale, int minority) {
        List<OpenFault> kept = new ArrayList<>();
        for (int i = open.size() - 1; i >= 0; i--) {
            OpenFault fault = open.get(i);
            long away = Stream.concat(kept.stream(), Stream.of(fault))
                    .flatMap(one -> one.targets().stream())
                    .distinct()
                    .count();
            if (OpenFault.isolates(fault.spec())
                    && !fault.targets().isEmpty()
                    && !fault.targets().contains(stale)
                    && away <= minority) {
                kept.add(fault);
            }
        }
        return kept;
    }

    /** A node that was unreachable while the members changed may rightly not know its new majority. */
    private boolean missedMemberChange() {
        List<RecordedFault> faults = monitor.faults();
        return faults.stream()
                .filter(MajorityHeal::changesMembers)
                .anyMatch(change -> faults.stream()
                        .anyMatch(other -> other.healedNanos() == Long.MAX_VALUE
                                && other.injectedNanos() - ALL_SERVE_WITHIN.toNanos() < change.healedNanos()));
    }

    private static boolean changesMembers(RecordedFault fault) {
        return fault.mayHave(FaultTrait.CHANGES_MEMBERS, FaultTrait.DAMAGES_FILES);
    }

    /** Returns why a majority may be right not to serve after these faults. */
    static Optional<String> obstacle(List<RecordedFault> faults, Guarantees guarantees) {
        for (RecordedFault fault : faults) {
            if (!fault.kinds().stream().allMatch(guarantees::covers)) {
                return Optional.of("the guarantees do not cover fault " + fault.id());
            }
            if (fault.warning().isPresent()
                    || fault.leftDamage()
                    || (changesMembers(fault)
                            && (!fault.record().effective()
                                    || !fault.evidence(EvidenceKind.HEAL_FAILED).isEmpty()))) {
                return Optional.of("fault " + fault.id() + " may have left the cluster with fewer sound members");
            }
        }
        return Optional.empty();
    }

    /** Returns the obstacle if one of the nodes is dead even so. */
    private Optional<String> startDead(List<String> nodes) {
        for (String node : nodes) {
            try {
                if (isDead(node)) cluster.processes().start(node);
            } catch (IOException e) {
                if (isDead(node)) return Optional.of(node + " does not start");
            }
        }
        return Optional.empty();
    }

    private boolean isDead(String node) {
        return cluster.pid(node).isEmpty();
    }

    private boolean reduceToBareMajority(List<String> serving, String stale) throws InterruptedException {
        String leader = cluster.leader().orElse("");
        List<String> surplus = serving.stream()
                .filter(node -> !node.equals(stale))
                .sorted(Comparator.comparing(node -> !node.equals(leader)))
                .limit(serving.size() - (cluster.names().size() / 2 + 1L))
                .toList();
        if (surplus.isEmpty()) return true;
        Optional<FaultSpec> outage = Stream.of(FaultKind.PAUSE, FaultKind.KILL)
                .filter(kind -> guarantees.covers(kind.text()))
                .findFirst()
                .map(kind -> new FaultSpec(
                        kind,
                        new Target.Named(surplus),
                        Map.of(),
                        new Trigger.After(Duration.ZERO),
                        Duration.ZERO,
                        true));
        if (outage.isPresent() && injector.inject(outage.get())) {
            return requireProgress(
                    serving.stream().filter(node -> !surplus.contains(node)).toList());
        }
        skip(String.join(", ", surplus) + " may be neither paused nor killed");
        return false;
    }

    private boolean requireProgress(List<String> nodes) throws InterruptedException {
        ObjectNode note = JsonNodeFactory.instance.objectNode();
        nodes.forEach(note.putArray("nodes")::add);
        monitor.record(LivenessNotes.MAJORITY, note);
        boolean served = clients.awaitService(nodes, monitor.recoveryBound());
        hasStalled |= !served;
        if (!served && nodes.stream().noneMatch(this::isDead)) {
            monitor.dump(nodes::contains, "the majority " + String.join(", ", nodes) + " did not serve", true);
            startDead(nodes);
        }
        return served;
    }

    private void skip(String reason) {
        monitor.record(
                LivenessNotes.MAJORITY, JsonNodeFactory.instance.objectNode().put("skipped", reason));
    }
}

package io.minos.scenarios.hunt.draw;

import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.rule.set.SetWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.shape.Shapes;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.shape.RunShapes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the short run that a sweep records, in which a store does as many things to its files as it can. */
final class SweepScenario {
    private static final Duration REST = Duration.ofSeconds(1);
    private static final Duration STEP = Duration.ofMillis(300);
    private static final Duration ACTION = Duration.ofMillis(100);
    /** An action's second time differs from its first only on the same node. */
    private static final Target FIRST_NODE = new Target.Named(List.of("n1"));
    /** A register's values may be padded to this size under any flags. */
    private static final int VALUE_BYTES_UNDER_FLAGS = 16 << 10;

    private static final int KEY_BYTES = 64;
    private static final double RATE_MAX = 100;
    private static final int CLIENTS = 6;

    private final Scenario subject;
    private final Offer offer;
    private final List<FaultSpec> faults = new ArrayList<>();
    private Duration at = REST.multipliedBy(2);

    private SweepScenario(Scenario subject, Offer offer) {
        this.subject = subject;
        this.offer = offer;
    }

    /** Keeps the subject's cluster and guarantees, and those of its workloads that final reads can judge. */
    static Scenario of(Scenario subject, Offer offer, Duration electionTimeout) {
        var built = new SweepScenario(subject, offer);
        Duration outage = electionTimeout.multipliedBy(2).plusSeconds(1);
        built.addOperatorActions();
        if (subject.cluster().nodes() > 1) {
            built.add(FaultKind.KILL, new Target.Follower(), outage); // It has to catch up.
            built.add(FaultKind.PARTITION, new Target.Leader(), outage); // It has to truncate its log.
        }
        built.addOperatorActions(); // A second compaction has the files of the first one to replace.
        built.add(FaultKind.ROLLING_RESTART, new Target.Any(), REST);
        built.add(FaultKind.KILL, new Target.All(), STEP);
        Scenario run = Scenario.plain(
                        subject.name(),
                        subject.description(),
                        subject.cluster(),
                        workloads(subject, offer),
                        built.faults,
                        built.at,
                        Math.min(RATE_MAX, subject.rate()),
                        Math.max(CLIENTS, subject.cluster().nodes()),
                        subject.timeout(),
                        Duration.ZERO)
                .withSeed(subject.seed())
                .withPromises(subject.promises())
                .avoidingKnownBugs(subject.avoidKnownBugs());
        return run.withShapes(subject.shapes().or(() -> largeValues(run)));
    }

    /** Under flags, other runs keep their values too short for a write of several pages. */
    private static Optional<List<String>> largeValues(Scenario run) {
        return run.cluster().flags().isEmpty() || !RunShapes.hasRoomForLargeValues(run)
                ? Optional.empty()
                : Optional.of(new Shapes(Shapes.ALL.kinds(), VALUE_BYTES_UNDER_FLAGS, KEY_BYTES).words());
    }

    /** Adds the actions that need no heal, since nobody would heal them after a crash. */
    private void addOperatorActions() {
        for (FaultKind kind : List.of(FaultKind.EXPIRE, FaultKind.COMPACT, FaultKind.DEFRAGMENT, FaultKind.SNAPSHOT)) {
            add(kind, FIRST_NODE, ACTION);
        }
        if (subject.cluster().nodes() > 1) {
            add(FaultKind.TRANSFER_LEADER, new Target.Follower(), ACTION);
        }
    }

    private void add(FaultKind kind, Target target, Duration length) {
        if (offer.lacks(kind).isEmpty() && subject.promises().covers(kind.text())) {
            Map<String, String> parameters = kind == FaultKind.COMPACT ? Map.of("keep", "10") : Map.of();
            boolean canAim =
                    !target.needsLeader() || offer.lacks(Capability.LEADER).isEmpty();
            faults.add(new FaultSpec(
                    kind, canAim ? target : new Target.Any(), parameters, new Trigger.After(at), length, true));
            at = at.plus(length).plus(length.compareTo(STEP) > 0 ? REST : STEP);
        }
    }

    /** A set shows every lost write, and registers overwrite and delete, which gives a compaction its work. */
    private static List<WorkloadDefinition> workloads(Scenario subject, Offer offer) {
        List<WorkloadDefinition> kept = new ArrayList<>(subject.workloads());
        kept.removeIf(workload -> !Plan.canSweep(workload));
        for (WorkloadDefinition added : List.of(new SetWorkload(), new RegisterWorkload())) {
            if (added.missing(offer::supports).isEmpty() && kept.stream().noneMatch(added.getClass()::isInstance)) {
                kept.add(added);
            }
        }
        if (kept.isEmpty()) {
            throw new ScenarioException(subject.name() + ": a sweep needs a workload without leases or test commands");
        }
        return kept;
    }
}

package io.minos.scenarios.scenario.plan;

import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.measure.liveness.VanishingWorkload;
import io.minos.checker.rule.durability.BallastWorkload;
import io.minos.checker.rule.etcd.EtcdWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.canary.Canary;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which runs can be continued from any of their moments, as a recovery sweep does. */
final class SweepNeeds {
    private SweepNeeds() {}

    /** Leases, watches and logins need clients that outlive the crash. */
    static boolean allow(WorkloadDefinition workload) {
        if (workload instanceof BallastWorkload || workload instanceof VanishingWorkload) {
            return true;
        }
        return workload.share() > 0
                && workload.leases().isZero()
                && !(workload instanceof EtcdWorkload)
                && !(workload instanceof TestCommandsWorkload);
    }

    /** Every state is started with the same members and programs, on files that only the nodes have changed. */
    private static boolean allow(FaultKind kind) {
        return !kind.needsData()
                && !kind.definition().has(FaultTrait.CHANGES_VERSION)
                && Collections.disjoint(
                        kind.needs(), List.of(Capability.MEMBERS, Capability.STANDBYS, Capability.COMMANDS));
    }

    /** Returns why the scenario cannot be swept even on a machine that has all it takes. */
    static Optional<String> unmetBy(Scenario scenario) {
        if (!scenario.promises().covers(FaultKind.KILL.text())) {
            return Optional.of("crashes all nodes, and the store's guarantees do not cover kill");
        }
        return Stream.concat(
                        scenario.workloads().stream().filter(one -> !allow(one)).map(one -> "workload " + one.kind()),
                        scenario.faultKinds().stream()
                                .filter(one -> !allow(one))
                                .map(one -> "fault " + one.text()))
                .findFirst()
                .map(part -> "cannot continue a run with the " + part);
    }

    /** Returns what the place or the machine lacks. */
    static Optional<String> missing(Offer offer) {
        return offer.lacks(Capability.DISKS)
                .or(offer::lacksSweeps)
                .map(Lack::reason)
                .or(() -> Canary.RECORDER.failure().map(Canary.Failure::reason));
    }
}

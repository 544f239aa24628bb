package io.minos.scenarios.run.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.measure.liveness.MemberTrial;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Shows that every member has recovered from the faults, where its own reads cannot show that. It is for a cluster that
 * Minos has started, and comes after the last request of the history.
 *
 * @param run the first event of the history
 * @param timeout of one write
 */
public record MemberProof(HangMonitor monitor, SystemUnderTest system, JsonNode run, Duration timeout) {
    /** Returns whether a run with these faults still has to show its members. */
    public boolean isDue() {
        return run.path(RunHeader.HIDDEN_COPIES).asBoolean()
                && !monitor.faults().isEmpty();
    }

    /** @param isMajorityFirst whether the scenario demands that a majority serves, whatever the profile says */
    public void perform(boolean isMajorityFirst) throws InterruptedException {
        ProgramProfile profile = ProgramProfile.of(StoreProfile.ofRun(run));
        boolean isGuaranteed = isMajorityFirst || profile.isAvailableWithMajority();
        var cluster = new PausedMinority(monitor, system, timeout, isGuaranteed);
        Optional<String> obstacle = obstacleOfStore(profile, cluster).or(this::obstacleOfRun);
        if (obstacle.isPresent()) {
            monitor.record(MemberTrial.EVENT, MemberTrial.skipped(obstacle.get()));
        } else {
            new MemberTrials(cluster, suspects(), isGuaranteed).perform(pausedMax());
        }
    }

    private Optional<String> obstacleOfStore(ProgramProfile profile, PausedMinority cluster) {
        if (system.nodes().size() < 3) return Optional.of("two nodes have no minority to pause");
        if (profile.needsAllNodes()) return Optional.of("the store does not guarantee that a majority serves");
        if (!Guarantees.of(run).covers(FaultKind.PAUSE.text())
                || profile.whole().logs().excused().stream()
                        .anyMatch(crash -> crash.traits().contains(FaultTrait.STALLS))) {
            return Optional.of("the store does not guarantee to survive a pause");
        }
        if (cluster.nextWrite().isEmpty()) return Optional.of("no workload has a write with which to probe");
        return monitor.cluster().capabilities().leaders().size() > 1
                ? Optional.of("a majority of the nodes says nothing about each shard")
                : Optional.empty();
    }

    private Optional<String> obstacleOfRun() {
        int paused = MemberTrials.minority(system.nodes().size());
        if (pausedMax() < paused) {
            return Optional.of("the blast radius allows no pause of " + paused + " nodes");
        }
        return MajorityHeal.obstacle(monitor.faults(), Guarantees.of(run))
                .or(() -> system.nodes().stream()
                        .filter(system::isCrashed)
                        .findFirst()
                        .map(node -> node + " has crashed"));
    }

    private int pausedMax() {
        return run.path("blastRadiusNodes").asInt(system.nodes().size());
    }

    /** Puts the members with the latest faults first, since the first trial finds the cluster undisturbed. */
    private List<String> suspects() {
        List<RecordedFault> faults = monitor.faults();
        return system.nodes().stream()
                .sorted(Comparator.comparingLong(node -> -faults.stream()
                        .filter(fault -> fault.targets().contains(node))
                        .mapToLong(RecordedFault::injectedNanos)
                        .max()
                        .orElse(0)))
                .toList();
    }
}

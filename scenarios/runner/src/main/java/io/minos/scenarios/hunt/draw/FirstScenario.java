package io.minos.scenarios.hunt.draw;

import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds the first run of a hunt: faults that measure the store, high contention, and then a storm. */
final class FirstScenario {
    /** Their checks are quick however many clients there are. */
    private static final Set<String> CONTENDED = Set.of("register", "set", "counter", "txn");

    private static final int CLIENTS = 18;
    private static final double RATE = 200;
    /** One round, since later storms fit the store better. */
    private static final Duration STORM = Duration.ofSeconds(13);

    private static final Duration ELECTED_WITHIN = Duration.ofSeconds(8);
    /** Some writes may have been under way before the pause. */
    private static final int WRITES_AFTER_ELECTION = 10;

    private static final EpisodeStep HEAL = new EpisodeStep.Heal(Optional.empty());

    private FirstScenario() {}

    /**
     * All steps are in one episode, because a violation at the end of an episode would cancel the later ones.
     *
     * @param storms whether a round of a storm follows that episode
     */
    static Scenario of(Setup setup, List<WorkloadDefinition> judged, List<FaultSpec> recording, boolean storms) {
        Subject subject = setup.subject();
        List<WorkloadDefinition> load = judged.stream()
                .filter(one -> CONTENDED.contains(one.kind())
                        || (subject.ownWorkloads().contains(one)
                                && StormDraw.suits(one)
                                && !(one instanceof WatchWorkload)))
                .map(StormDraw::lean)
                .toList();
        boolean isLean = load.stream().anyMatch(one -> one.share() > 0);
        // Without replicas, what a store can lose is mostly on its disk.
        Setup stormy = setup.isReplicated() ? setup.withoutRecordedDisks() : setup;
        List<FaultSpec> storm = !(storms && isLean && StormDraw.applies(setup))
                ? List.of()
                : StormDraw.outages(Dice.of(0, "first storm"), stormy, StormDraw.RATE);
        Scenario base = subject.scenario();
        return Scenario.plain(
                        ScenarioDraw.NAME,
                        "the first run of a hunt",
                        base.cluster(),
                        isLean ? load : base.workloads(),
                        storm,
                        storm.isEmpty() ? Duration.ofMillis(200) : STORM,
                        RATE,
                        CLIENTS + WorkloadDraw.waitingClients(load),
                        base.timeout(),
                        Duration.ZERO)
                .withPromises(subject.promises(setup.nodes()))
                .avoidingKnownBugs(base.avoidKnownBugs())
                .withShapes(base.shapes())
                .withEpisodes(List.of(
                        new Episode("contention and measurements", new Target.Any(), steps(setup, recording), true)));
    }

    /** A fault comes first, and the steps that have none lie between those that have. */
    private static List<EpisodeStep> steps(Setup setup, List<FaultSpec> recording) {
        List<EpisodeStep> steps = new ArrayList<>();
        var writes = new EpisodeStep.Writes(WRITES_AFTER_ELECTION, ELECTED_WITHIN);
        if ((setup.hasRoles() || setup.subject().statedElection().isEmpty())
                && setup.nodes() >= 3
                && setup.has(FaultKind.PAUSE)
                && setup.offer().lacks(Capability.STANDBYS).isPresent()) {
            for (String node : setup.hasRoles() ? List.of("leader") : setup.names()) {
                var pause = new EpisodeStep.Inject(FaultKind.PAUSE, Target.parse(node), Map.of(), Duration.ZERO);
                steps.addAll(List.of(writes, pause, writes, HEAL));
            }
        }
        steps.add(FaultDraw.CONTENTION);
        if (setup.has(FaultKind.KILL)) {
            steps.addAll(List.of(
                    new EpisodeStep.Inject(
                            FaultKind.KILL,
                            setup.hasRoles() ? new Target.Follower() : Target.parse("n" + setup.nodes()),
                            Map.of(),
                            Duration.ofMillis(10)),
                    HEAL));
        }
        recording.forEach(fault -> steps.addAll(List.of(
                new EpisodeStep.Inject(fault.kind(), fault.target(), fault.parameters(), fault.duration()), HEAL)));
        return steps;
    }
}

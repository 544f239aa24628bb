package io.minos.scenarios.draw;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.Experiment;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.Workload;
import io.minos.scenarios.scenario.internal.Episode;
import io.minos.scenarios.scenario.internal.EpisodeStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Builds the first run of a hunt: high contention without a fault, and then the faults that measure the store. */
final class FirstScenario {
    /** Their checks are quick however many clients there are. */
    private static final Set<String> CONTENDED = Set.of("register", "set", "counter", "txn");
    private static final int CLIENTS = 18;
    private static final double RATE = 200;
    private static final Duration ELECTED_WITHIN = Duration.ofSeconds(8);
    /** Some writes may have been under way before the pause. */
    private static final int WRITES_AFTER_ELECTION = 10;
    private static final EpisodeStep HEAL = new EpisodeStep.Heal(Optional.empty());

    private FirstScenario() {}

    /** All steps are in one episode, because a violation at the end of an episode would cancel the later ones. */
    static Scenario of(Setup setup, List<Workload> judged, List<FaultSpec> recording) {
        Subject subject = setup.subject();
        List<EpisodeStep> steps = new ArrayList<>(List.of(FaultDraw.CONTENTION));
        recording.forEach(fault -> steps.addAll(List.of(
                new EpisodeStep.Inject(fault.kind(), fault.target(), fault.parameters(), fault.duration()), HEAL)));
        var writes = new EpisodeStep.Writes(WRITES_AFTER_ELECTION, ELECTED_WITHIN);
        if (subject.statedElection().isEmpty() && setup.nodes() >= 3 && setup.has(FaultKind.PAUSE)
                && setup.offer().lacks(Capability.STANDBYS).isPresent()) {
            for (String node : setup.hasRoles() ? List.of("leader") : setup.names()) {
                steps.addAll(List.of(writes,
                        new EpisodeStep.Inject(FaultKind.PAUSE, Target.parse(node), Map.of(), Duration.ZERO), writes, HEAL));
            }
        }
        if (subject.startMillis() == 0 && setup.has(FaultKind.KILL)) {
            steps.add(new EpisodeStep.Inject(FaultKind.KILL, setup.hasRoles() ? new Target.Follower()
                    : Target.parse("n" + setup.nodes()), Map.of(), Duration.ofMillis(10)));
        }
        List<Workload> load = judged.stream().filter(one -> CONTENDED.contains(one.kind())
                || (subject.ownWorkloads().contains(one) && StormDraw.suits(one) && !(one instanceof Workload.Watch)))
                .map(StormDraw::lean).toList();
        Scenario base = subject.scenario();
        return new Scenario(ScenarioDraw.NAME, "the first run of a hunt", base.cluster(),
                load.stream().anyMatch(Workload.Operating.class::isInstance) ? load : base.workloads(), List.of(),
                Duration.ofMillis(200), RATE, CLIENTS + WorkloadDraw.waitingClients(load), base.timeout(), Duration.ZERO,
                List.of(), Map.of(), OptionalLong.empty(), Experiment.NONE, subject.promises(setup.nodes()),
                base.avoidKnownBugs()).withShapes(base.shapes())
                .withEpisodes(List.of(new Episode("contention and measurements", new Target.Any(), steps, true)));
    }
}

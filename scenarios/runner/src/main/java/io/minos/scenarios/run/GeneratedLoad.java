package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.facts.FinalReads;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.Recorder;
import io.minos.checker.measure.evidence.WorkloadAnswers;
import io.minos.checker.measure.liveness.VanishingWorkload;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.rule.durability.BallastWorkload;
import io.minos.checker.rule.durability.LongLivedWorkload;
import io.minos.checker.rule.etcd.EtcdWorkload;
import io.minos.checker.rule.lease.LeaseWorkload;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.shape.Shapes;
import io.minos.nemesis.fault.ClusterState;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.companion.BallastWriter;
import io.minos.scenarios.run.companion.IdleConnections;
import io.minos.scenarios.run.companion.LastingLease;
import io.minos.scenarios.run.companion.UnansweredRequests;
import io.minos.scenarios.run.episode.EpisodeClients;
import io.minos.scenarios.run.episode.SteeredClients;
import io.minos.scenarios.run.etcd.EtcdFinalRequests;
import io.minos.scenarios.run.etcd.RunningInformers;
import io.minos.scenarios.run.liveness.LeakRounds;
import io.minos.scenarios.run.liveness.LivenessClients;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.recovery.FinalState;
import io.minos.scenarios.run.recovery.NodeRecovery;
import io.minos.scenarios.run.schedule.LoadedState;
import io.minos.scenarios.scenario.KnownBugTriggers;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.shape.ScriptedGenerator;
import io.minos.scenarios.scenario.workload.FinalOperations;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The workloads of a scenario against a store: its clients, its watchers and its final reads. */
final class GeneratedLoad implements TimedLoad, LivenessClients {
    /** @param isLast whether nothing follows on this cluster, so that requests which corrupt it may be sent at the end */
    record Of(Scenario scenario, SystemUnderTest system, boolean isLast) implements Source {
        Of(Scenario scenario, SystemUnderTest system) {
            this(scenario, system, true);
        }

        @Override
        public void describe(ObjectNode facts) {
            system.notJudged()
                    .forEach(check -> facts.withArray(CheckSelection.NOT_JUDGED).add(check));
            WorkloadAnswers.await(scenario.workloads(), facts);
            if (scenario.openLoop()) {
                facts.put("arrivals", "open-loop");
            }
            if (!system.answers(F.READ)) {
                facts.put(FinalReads.NO_KEYS, true);
            }
        }

        @Override
        public void fill(Recorder recorder, ProcessIds ids, Progress progress) {
            scenario.workloads(BallastWorkload.class).forEach(ballast -> {
                progress.because("writing " + Quantity.of(ballast.keys(), "key") + " of ballast");
                BallastWriter.write(ballast, scenario, system, recorder, ids);
            });
        }

        @Override
        public GeneratedLoad open(Recorder recorder, ProcessIds ids, SplittableRandom random, Progress progress)
                throws IOException {
            if (scenario.hasUsers()) {
                system.enableAuthentication();
            }
            return new GeneratedLoad(this, recorder, ids, random, progress);
        }
    }

    /** About one drawn request in 400 makes an affected etcd diverge, so this many miss it in under one run of 1,000. */
    private static final int HELD_BACK_REQUESTS = 3_000;

    private static final Duration HELD_BACK_WITHIN = Duration.ofSeconds(15);

    private final Scenario scenario;
    private final Scenario withoutCorruption;
    private final SystemUnderTest system;
    private final boolean isLast;
    private final Recorder recorder;
    private final ProcessIds ids;
    private final Progress progress;
    private final NodeRecovery recovery;
    private final FinalState finals;
    private final EtcdFinalRequests apiRequests;
    private final Watchers watchers;
    private final RunningInformers informers;
    private final IdleConnections idle;
    private final SteeredClients steering;
    private @Nullable LastingLease lease;
    private @Nullable Load clients;
    private boolean rateRecorded;
    private @Nullable RandomGenerator random;

    private GeneratedLoad(Of source, Recorder recorder, ProcessIds ids, SplittableRandom random, Progress progress) {
        this.scenario = source.scenario();
        this.system = source.system();
        this.isLast = source.isLast();
        this.recorder = recorder;
        this.ids = ids;
        this.progress = progress;
        Map<String, ?> facts = system.facts();
        withoutCorruption = KnownBugTriggers.of(
                        system.profile(),
                        String.valueOf(facts.get("target")),
                        String.valueOf(facts.get("targetVersion")))
                .withoutCorruption(scenario);
        recovery = new NodeRecovery(scenario.timeout(), system, recorder, ids);
        finals = new FinalState(system, recovery, scenario.writtenPrefixes(), scenario)
                .settlingFor(scenario.promises().waitBeforeFinalReads());
        steering = new SteeredClients(scenario, system, recovery.client(), recorder);
        idle = new IdleConnections(recovery.client());
        apiRequests = new EtcdFinalRequests(system, recovery);
        informers = new RunningInformers(scenario.informers(), system, recorder, ids, random.split());
        watchers = new Watchers(
                scenario.workloads(WatchWorkload.class).findFirst(),
                scenario.writtenPrefixes(),
                scenario.keySpaces(),
                system,
                recorder,
                ids,
                random);
    }

    @Override
    public void connect(RandomGenerator random) {
        this.random = random;
        clients = new Load(withoutCorruption, system, recorder, ids, random, progress);
        if (!scenario.episodes().isEmpty() || scenario.hasStorm()) clients.follow(steering);
        scenario.workloads(LongLivedWorkload.class).forEach(this::connectLongLived);
        system.capability(Shapes.class)
                .flatMap(accepted -> ScriptedGenerator.watched(scenario, accepted))
                .ifPresent(prefix -> watchers.addOneOf(prefix.text()));
    }

    private void connectLongLived(LongLivedWorkload wanted) {
        if (wanted.connections()) idle.open(system.nodes());
        if (wanted.watches()) watchers.addOnePerNode();
        if (wanted.lease() && !scenario.leaks()) { // Leaks are measured while no client sends anything.
            scenario.workloads(LeaseWorkload.class)
                    .forEach(leases -> lease = new LastingLease(leases, system.nodes(), recovery.client()));
        }
    }

    private Load clients() {
        return Objects.requireNonNull(clients, "the clients are not connected");
    }

    @Override
    public ClusterState state() {
        return new LoadedState(system, clients()::leaseEnds, recovery::pollRecovery, System::nanoTime);
    }

    @Override
    public void workUntil(long endNanos, BooleanSupplier isOver) throws InterruptedException {
        clients().workUntil(endNanos, isOver);
    }

    /** Returns when every operation has ended. The load can go on afterwards. */
    void finish() throws InterruptedException {
        clients().finish();
    }

    @Override
    public void drain() throws InterruptedException {
        finish();
        if (!rateRecorded) {
            recorder.record(
                    Event.RUNNER, null, Event.Type.INFO, F.RATE, clients().rate(), null, null);
        }
        rateRecorded = true;
    }

    @Override
    public Optional<EpisodeClients> steering() {
        return Optional.of(steering);
    }

    @Override
    public Optional<LivenessClients> liveness() {
        return Optional.of(this);
    }

    @Override
    public boolean awaitService(List<String> nodes, Duration within) throws InterruptedException {
        return recovery.awaitService(nodes, within);
    }

    @Override
    public boolean endRound(LeakRounds rounds) throws InterruptedException {
        recovery.helpOut();
        if (!recovery.awaitService(system.nodes(), recovery.bound())) {
            return false;
        }
        clients().hangUp();
        watchers.suspend(true);
        try {
            return rounds.endRound();
        } finally {
            watchers.suspend(false);
        }
    }

    @Override
    public boolean sawNodesDiffer() {
        return finals.sawNodesDiffer();
    }

    @Override
    public boolean awaitRecovery() throws InterruptedException {
        boolean recovered = recovery.awaitRecovery(steering.failingSinceNanos());
        apiRequests.audit(clients()::audits);
        return recovered;
    }

    @Override
    public void favour(Set<String> kinds) {
        clients().favour(kinds);
    }

    @Override
    public void resume() throws InterruptedException {
        clients().resume();
    }

    @Override
    public void alsoReadBack(List<Action> responses) {
        clients().finalOperations().forEach(operations -> responses.forEach(operations::observe));
    }

    @Override
    public void readFinalState(boolean recovered) throws InterruptedException {
        List<FinalOperations> ofOwnWorkloads = clients().finalOperations();
        UnansweredRequests unanswered = clients().unanswered();
        if (recovered) idle.useAgain();
        disconnect();
        for (WorkloadDefinition workload : scenario.workloads()) {
            if (workload instanceof EtcdWorkload own && own.service().isPresent()) {
                apiRequests.awaitNoLeader(own.service().get(), workload.leases());
            } else if (!workload.leases().isZero()) {
                finals.awaitLeasesEnd(workload.prefix(), workload.leases());
            }
        }
        finals.readFinalState(recovered);
        for (FinalOperations operations : ofOwnWorkloads) {
            finals.perform(operations);
        }
        apiRequests.afterFinalReads(scenario, recovered);
        if (!recovery.hasLostQuorum()) {
            watchers.awaitRevision(finals::lastRevision);
        }
        if (recovered && isLast && !withoutCorruption.equals(scenario)) {
            sendHeldBackRequests();
        }
        Optional<VanishingWorkload> vanishing =
                scenario.workloads(VanishingWorkload.class).findFirst();
        if (recovered && vanishing.isPresent()) {
            watchers.close();
            informers.close();
            progress.because("repeating the requests that had no response");
            unanswered.repeat(vanishing.get(), system, recorder);
        }
    }

    /** Runs the workloads {@code api} and {@code auth} once more, now with the requests that would have spoiled the rest of the run. */
    private void sendHeldBackRequests() throws InterruptedException {
        watchers.close();
        informers.close();
        progress.phase(Phase.HELD_BACK.text());
        Phase.HELD_BACK.record(recorder);
        Scenario alone = KnownBugTriggers.heldBackLoad(scenario);
        try (Load load = new Load(alone, system, recorder, ids, Objects.requireNonNull(random), progress)) {
            load.workUntil(System.nanoTime() + HELD_BACK_WITHIN.toNanos(), () -> load.sent() >= HELD_BACK_REQUESTS);
            load.finish();
        }
        apiRequests.readKeySpaces(alone.keySpaces());
    }

    private void disconnect() {
        if (clients != null) {
            clients.close();
            clients = null;
        }
        idle.close();
        if (lease != null) lease.close();
    }

    @Override
    public void close() {
        try (watchers;
                informers;
                steering) {
            recovery.client().hangUp();
            disconnect();
        }
    }
}

package io.minos.scenarios.sim;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.rule.revision.Compactions;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.format.Quantities;
import io.minos.node.raft.Membership;
import io.minos.node.replica.Effects;
import io.minos.node.sim.BrokenPromise;
import io.minos.node.sim.Observer;
import io.minos.node.sim.SimulatedCluster;
import io.minos.node.sim.SimulatedMember;
import io.minos.node.sim.promise.Promises;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.etcd.kubernetes.Informers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/** Plays one scenario with one seed, start to judgement. Single-threaded; many may run side by side. */
public final class SimulatedRun {
    /** Key prefix of what is written to see that every survivor serves again. */
    private static final String RECOVERY_PREFIX = "p/";
    private static final int NEWEST_MAX = 200;
    private static final Duration LOOK = Duration.ofMillis(50);
    /** After the client's timeout nothing is under way; what is later than this is a harness that has lost track. */
    private static final Duration LOAD_ENDS_WITHIN = Duration.ofMinutes(10);

    private final SimulatedScenario simulated;
    private final Scenario scenario;
    private final long seed;
    private final SimulatedCluster cluster;
    private final SeenMemberships memberships;
    private final MemoryRecorder recorder;
    private final SimulatedSystem system;
    private final ObjectNode facts = JsonNodeFactory.instance.objectNode();
    private long leaderTerm;
    private LongSupplier operations = () -> 0;

    private SimulatedRun(SimulatedScenario simulated, long seed) {
        this.simulated = simulated;
        this.scenario = simulated.scenario();
        this.seed = seed;
        Promises promises = new Promises(simulated.world());
        this.memberships = new SeenMemberships(promises, Membership.ofVoters(LongStream.rangeClosed(1, simulated.world().members()).boxed().toList()));
        this.cluster = new SimulatedCluster(simulated.world(), seed, List.of(promises, memberships, new Lives()));
        this.recorder = new MemoryRecorder(cluster::now);
        this.system = new SimulatedSystem(cluster, promises, recorder,
                simulated.users() == 0 && !scenario.hasUsers() ? Caller.NOBODY : Caller.ROOT);
        recorder.tell(system.counter()::observe);
    }

    /** Deaths are noted in the history as those of processes are: no client's connection outlasts one. */
    private final class Lives implements Observer {
        private final Set<Long> dead = new TreeSet<>();

        @Override
        public void died(SimulatedMember member) {
            dead.add(member.id());
            var state = JsonNodeFactory.instance.objectNode().put("node", SimulatedSystem.name(member.id()));
            system.note(F.NODE_STATE, ExitFacts.writeWithoutStatus(state).put("detail", "life " + member.life()));
        }

        @Override
        public void stepped(SimulatedMember member, Effects effects) {
            if (!dead.isEmpty() && dead.remove(member.id())) {
                event(member, "restarted");
            }
        }

        @Override
        public void persisted(SimulatedMember member, Effects.Persist persist) {
            if (persist.durable().snapshot().isPresent()) {
                event(member, "snapshot-installed");
            }
        }

        private void event(SimulatedMember member, String state) {
            system.note(F.NODE_EVENT, JsonNodeFactory.instance.objectNode().put("node", SimulatedSystem.name(member.id())).put("state", state));
        }
    }

    /**
     * While a check lacks evidence, the seed is played again with twice the duration, as often as the scenario allows.
     * The longer load repeats the shorter one and goes on from its end. It cannot simply be resumed, because the checks
     * need the final reads to say what they lack. The result has the scenario that was played last.
     *
     * @throws IllegalStateException if Minos itself failed, which says nothing about the node
     */
    public static Played play(SimulatedScenario scenario, long seed) {
        return untilDecided(scenario, attempt -> new SimulatedRun(attempt, seed).played());
    }

    /** @param events takes every event of the world as a line, and a comment before each extension */
    public static Played play(SimulatedScenario scenario, long seed, Consumer<String> events) {
        return untilDecided(scenario, attempt -> {
            Duration duration = attempt.scenario().duration();
            if (!duration.equals(scenario.scenario().duration())) {
                events.accept("# A check lacks evidence, so the seed starts again with a load of "
                        + Quantities.duration(duration) + ".");
            }
            SimulatedRun run = new SimulatedRun(attempt, seed);
            run.cluster.log().tee(events);
            return run.played();
        });
    }

    private static Played untilDecided(SimulatedScenario scenario, Function<SimulatedScenario, Played> player) {
        for (int extensions = 0; ; extensions++) {
            Played played = player.apply(scenario.extended(extensions));
            if (played.violation().isPresent() || played.doubts().isEmpty() || extensions == scenario.extensionsMax()) {
                return played;
            }
        }
    }

    private Played played() {
        HistoryChecks.Ruling ruling;
        try {
            phases();
            ruling = HistoryChecks.judge(recorder.events(), scenario.checks(), simulated.world().clocks().driftMax());
        } catch (BrokenPromise broken) {
            ruling = broken(broken.promise(), broken.detail());
        } catch (RuntimeException failed) {
            if (!Crashes.isOfNode(failed)) {
                throw new IllegalStateException("the simulation of seed " + seed + " ended with " + failed, failed);
            }
            ruling = broken("exception", failed + (failed.getStackTrace().length == 0 ? "" : " at " + failed.getStackTrace()[0]));
        }
        return new Played(seed, simulated, cluster.log().hash(), cluster.now(), operations.getAsLong(), recorder.events(), ruling.doubts(),
                cluster.log().newest(NEWEST_MAX), ruling.violation());
    }

    private static HistoryChecks.Ruling broken(String promise, String detail) {
        return new HistoryChecks.Ruling(Optional.of(new Violation(promise, detail)), List.of());
    }

    private void phases() {
        recordFacts();
        Phase.SETUP.record(recorder);
        runUntil(simulated.settleWithin(), () -> cluster.leader().isPresent(), "elect");
        Tenants tenants = new Tenants(system, simulated.users(), scenario.timeout());
        tenants.begin();
        runUntil(simulated.settleWithin(), tenants::isReady, "auth");
        if (scenario.hasUsers()) {
            runUntil(simulated.settleWithin(), new SimulatedAuthSetup(system, scenario.timeout())::isDone, "auth");
        }
        SimulatedWatchers watchers = new SimulatedWatchers(system, scenario.workloads(WatchWorkload.class).findFirst(), scenario.writtenPrefixes(),
                scenario.keySpaces(), simulated.askProgressEvery());
        Informers informers = SimulatedInformers.start(system, scenario.informers());
        LeaseHolders leases = new LeaseHolders(system, simulated.leases(), scenario.timeout());
        SpaceKeeper keeper = new SpaceKeeper(system, RECOVERY_PREFIX);
        Phase.LOAD.record(recorder);
        SimulatedLoad load = new SimulatedLoad(system, scenario, simulated.operationsMax());
        SortedSet<Long> healed = load(load);
        leases.end();
        tenants.end();
        Settling settling = new Settling(system, healed, memberships::newest, simulated.settleWithin(), this::aLittle);
        watchers.keepTo(settling::survivors);
        Phase.RECOVERY.record(recorder);
        settling.recover(RECOVERY_PREFIX);
        settling.makeSpace(keeper);
        setNodes(settling.survivors());
        settling.audit(load::audits);
        settling.admit(tenants);
        settling.runOut(longestLease(leases));
        Phase.FINAL.record(recorder);
        settling.read(prefixes());
        settling.readKeySpaces(scenario.keySpaces());
        informers.stop();
        runUntil(LOAD_ENDS_WITHIN, informers::areIdle, "answer");
        settling.deliver(watchers);
        settling.converge();
        if (scenario.comparesHashes()) {
            settling.hash();
        }
        settling.agree();
        settling.answer();
        system.counter().recordIn(recorder);
        Phase.DONE.record(recorder);
    }

    /** Under faults, until it is over and a part is healed: that part. */
    private SortedSet<Long> load(SimulatedLoad load) {
        operations = load::invoked;
        var faults = new SimulatedNemesis(cluster, recorder, load::invoked, load::leaseEnds);
        faults.schedule(!scenario.hasStorm() ? scenario.faults()
                : SimulatedStorm.unrolled(scenario, cluster.randomness().stream("storm", 0)));
        runUntil(scenario.duration().plus(LOAD_ENDS_WITHIN), load::isOver, "answer");
        Phase.HEAL.record(recorder);
        SortedSet<Long> survivors = Survivors.drawn(memberships.newest(), memberships.pending(), faults.lost(), cluster.randomness().stream("survivors", 0));
        faults.healForGood(survivors);
        return survivors;
    }

    private void runUntil(Duration within, BooleanSupplier holds, String promise) {
        long deadline = cluster.now() + within.toNanos();
        while (!holds.getAsBoolean()) {
            if (cluster.now() >= deadline) {
                throw new BrokenPromise("liveness-" + promise, "not within " + within.toMillis() + " ms");
            }
            aLittle();
        }
    }

    private void aLittle() {
        Membership before = memberships.newest();
        cluster.agenda().runUntil(cluster.now() + LOOK.toNanos());
        Membership after = memberships.newest();
        if (!after.equals(before)) {
            before.members().stream().filter(id -> !after.members().contains(id)).forEach(system::forgetSoon);
        }
        cluster.leader().filter(leader -> leader.status().term() > leaderTerm).ifPresent(leader -> {
            leaderTerm = leader.status().term();
            system.note(F.LEADER, JsonNodeFactory.instance.objectNode().put("node", SimulatedSystem.name(leader.id())).put("term", leaderTerm));
        });
    }

    private void recordFacts() {
        facts.put("seed", seed).put("scenario", scenario.name()).put("target", "simulator");
        scenario.tellJudge(facts);
        setNodes(cluster.members().keySet());
        if (cluster.options().node().compactRetention() > 0) {
            facts.put(Compactions.COMPACTS_ITSELF, true);
        }
        facts.put("rate", scenario.rate()).put("concurrency", scenario.concurrency()).put("durationMillis", scenario.duration().toMillis());
        recorder.record(Event.RUNNER, null, Event.Type.INFO, F.RUN, facts, null, null);
    }

    /** Those that must have answered in the end. */
    private void setNodes(Iterable<Long> members) {
        var nodes = facts.putArray("nodes");
        members.forEach(member -> nodes.add(SimulatedSystem.name(member)));
    }

    /** Zero: nobody asked for one. */
    private Duration longestLease(LeaseHolders holders) {
        return scenario.workloads().stream().map(WorkloadDefinition::leases)
                .filter(timeToLive -> !timeToLive.isZero()).map(system.requests()::timeToLive)
                .reduce(holders.longest(), (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    private List<String> prefixes() {
        List<String> prefixes = new ArrayList<>(scenario.writtenPrefixes());
        if (simulated.leases() > 0) {
            prefixes.add(LeaseHolders.PREFIX);
        }
        prefixes.add(RECOVERY_PREFIX);
        return prefixes;
    }
}

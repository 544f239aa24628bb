package io.minos.junit.harness;

import io.minos.checker.history.Recorder;
import io.minos.format.Typos;
import io.minos.junit.Fault;
import io.minos.junit.MinosException;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.ActiveFault;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Plan;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Minos's nemesis for the threads of a test. They take turns at injecting, and a heal waits only for a hold. */
final class OwnNemesis implements io.minos.junit.Nemesis, Closeable {
    /** Time for an election. */
    private static final Duration TARGET_WITHIN = Duration.ofSeconds(30);

    private final io.minos.nemesis.fault.Nemesis nemesis;
    private final ClusterSpec prepared;
    private final Offer offer;
    private final List<String> nodes;
    private final Optional<Predicate<Faults>> hold;
    /** Looks for evidence while a fault is in force. */
    private final ScheduledExecutorService observer =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("nemesis"));

    /** @param hold holds the cluster if it shows a violation, and says whether it has; empty if none was asked for */
    OwnNemesis(
            ManagedCluster cluster,
            ClusterSpec prepared,
            Offer offer,
            Recorder recorder,
            RandomGenerator random,
            Optional<Predicate<Faults>> hold) {
        this.hold = hold;
        this.prepared = prepared;
        this.offer = offer;
        nemesis = cluster.nemesis(recorder, random);
        nodes = cluster.nodes();
        observer.scheduleWithFixedDelay(this::observe, 1, 1, TimeUnit.SECONDS);
    }

    private synchronized void observe() {
        if (nemesis.faults().stream().anyMatch(fault -> !fault.healed())) {
            nemesis.observe();
        }
    }

    @Override
    public synchronized Fault inject(String kind, String target, Map<String, String> parameters) {
        var spec =
                new FaultSpec(kind(kind), target(target), parameters, new Trigger.After(Duration.ZERO), Duration.ZERO);
        requirePossible(spec);
        endTestIfHeld();
        Deadline deadline = Deadline.after(TARGET_WITHIN);
        while (!nemesis.hasTarget(spec)) {
            if (deadline.hasPassed()) {
                throw new MinosException(
                        "the fault " + kind + " finds no target \"" + target + "\" within " + TARGET_WITHIN.toSeconds()
                                + " s",
                        null);
            }
            rest();
        }
        ActiveFault injected = nemesis.inject(spec);
        return Guarded.of(Fault.class, new Fault() {
            @Override
            public List<String> nodes() {
                return injected.targets();
            }

            @Override
            public void close() {
                heal(injected);
            }
        });
    }

    private void requirePossible(FaultSpec spec) {
        String kind = spec.kind().text();
        try {
            Plan.require(spec.kind(), offer);
        } catch (ScenarioException e) {
            throw new MinosException(e.getMessage(), e);
        }
        if (!prepared.isPreparedFor(spec.kind())) {
            throw new MinosException(
                    kind + " needs a cluster that was prepared for it: add .faults(\"" + kind
                            + "\") to the MinosCluster",
                    null);
        }
        offer.lacks(Capability.LEADER)
                .filter(lack -> spec.target().needsLeader())
                .ifPresent(lack -> {
                    throw new MinosException(
                            "a fault for the leader or a follower " + lack.reason() + ": aim it at random", null);
                });
    }

    static FaultKind kind(String name) {
        List<String> known =
                Arrays.stream(FaultKind.values()).map(FaultKind::text).toList();
        if (!known.contains(name)) {
            throw new IllegalArgumentException("there is no fault \"" + name + "\"; there are "
                    + String.join(", ", known) + Typos.hint(name, known));
        }
        return FaultKind.parse(name);
    }

    private Target target(String text) {
        Target target = Target.parse(text);
        if (target instanceof Target.Named named && !nodes.containsAll(named.nodes())) {
            throw new IllegalArgumentException("there is no target \"" + text + "\"; there are "
                    + String.join(", ", Target.WORDS) + ", " + String.join(", ", nodes));
        }
        target.missingGroup(nodes.size()).ifPresent(why -> {
            throw new IllegalArgumentException("the target " + why);
        });
        return target;
    }

    private static void rest() {
        try {
            Waits.sleepBriefly();
        } catch (IOException interrupted) {
            throw new MinosException("the test was interrupted", interrupted);
        }
    }

    private void heal(ActiveFault fault) {
        if (hold.isEmpty()) {
            nemesis.heal(fault);
            return;
        }
        synchronized (this) {
            if (!fault.healed()) endTestIfHeld();
            nemesis.heal(fault);
        }
    }

    /** Returns whether the cluster has been held. No fault is injected, observed or healed meanwhile. */
    synchronized boolean holdAtViolation() {
        return hold.isPresent() && hold.get().test(Faults.of(nemesis));
    }

    /** The next fault or heal could cure a violation. */
    private void endTestIfHeld() {
        if (holdAtViolation()) {
            throw new MinosException(
                    "the cluster was held at a violation and then stopped, so the test ends here", null);
        }
    }

    synchronized void healAll() {
        nemesis.healAll();
    }

    @Override
    public void close() {
        observer.shutdownNow();
    }
}

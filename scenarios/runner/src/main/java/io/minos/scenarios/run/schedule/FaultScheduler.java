package io.minos.scenarios.run.schedule;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.MomentSensor;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.run.liveness.MajorityHeal;
import io.minos.scenarios.run.steady.FaultGate;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out all faults of a load, and heals them at its end. Timed faults, triggers, episodes and storms are written
 * in its steps: {@link #inject}, {@link #begin}, a fault's heal, and {@link #until}. Steps run on lanes, and whatever
 * takes time, such as a restart, holds up only its own lane. All lanes go by one clock, which may be virtual.
 * Thread-safe.
 */
public final class FaultScheduler implements Faults {
    /** A heal may restart every node and free a disk, and is tried three times; each step has a deadline of its own. */
    public static final Duration HEALED_WITHIN = Duration.ofMinutes(10);

    static final long POLL_MILLIS = 20;
    private static final Duration OBSERVE_EVERY = Duration.ofSeconds(1);

    private final Faults faults;
    private final FaultGate gate;
    private final RunClock clock;
    private final Consumer<String> display;
    private final Set<Thread> lanes = ConcurrentHashMap.newKeySet();
    private final Map<Thread, String> shown = new LinkedHashMap<>();
    private final Set<Thread> injecting = new HashSet<>();
    private final List<MajorityHeal.OpenFault> inForce = new CopyOnWriteArrayList<>();
    private final Thread supervisor;
    private boolean aborted;
    private volatile boolean stopped;
    private volatile boolean callerHeals;
    private volatile boolean held;
    private volatile boolean awaitsRecovery;
    private volatile @Nullable Throwable failure;

    /**
     * @param gate holds back every fault while the cluster is not well enough for it
     * @param display takes a few words on what the lanes do, whenever that changes
     */
    public FaultScheduler(Faults faults, FaultGate gate, RunClock clock, Consumer<String> display) {
        this.faults = faults;
        this.gate = gate;
        this.clock = clock;
        this.display = display;
        supervisor = clock.newThread("nemesis", () -> guard(this::supervise));
        supervisor.start();
    }

    /** Runs steps on a new lane, and returns whether they have ended. Their failure stops all lanes. */
    public BooleanSupplier lane(String name, Runnable steps) {
        Thread lane = clock.newThread("nemesis-" + name, () -> {
            guard(steps);
            show("");
            lanes.remove(Thread.currentThread());
        });
        lanes.add(lane);
        lane.start();
        return () -> !lanes.contains(lane);
    }

    private void guard(Runnable steps) {
        try {
            steps.run();
        } catch (RuntimeException | Error e) {
            if (failure == null) failure = e;
            stop();
        }
    }

    /** Waits for a time or a sign. Returns whether the sign came before the time was over or the lanes were stopped. */
    public boolean until(Duration within, long restMillis, BooleanSupplier sign) {
        long end = nanos() + within.toNanos();
        while (!sign.getAsBoolean()) {
            long rest = Math.min(end - nanos(), TimeUnit.MILLISECONDS.toNanos(restMillis));
            if (stopped || rest <= 0 || !Waits.unlessInterrupted(() -> clock.sleepUntil(nanos() + rest))) return false;
        }
        return true;
    }

    public void rest(Duration time) {
        until(time, POLL_MILLIS, () -> false);
    }

    /** Waits until these faults are healed. Returns false if the lanes were stopped before. */
    public boolean awaitHeals(List<ScheduledFault> some) {
        if (until(HEALED_WITHIN, 2, () -> some.stream().allMatch(ScheduledFault::isHealed))) return true;
        if (stopped) return false;
        throw notHealed();
    }

    private static IllegalStateException notHealed() {
        return new IllegalStateException("the faults were not healed within " + HEALED_WITHIN.toSeconds() + " s");
    }

    public long nanos() {
        return clock.nanos();
    }

    /**
     * Injects a fault on a lane of its own, and returns at once.
     *
     * @param atReturn runs just before the heal, or right after a heal that starts the nodes
     */
    public ScheduledFault begin(FaultSpec spec, LongSupplier writes, Runnable atReturn) {
        return new ScheduledFault(spec, this, writes, atReturn);
    }

    /**
     * Every lane asks this immediately before it injects a fault. The wait for the steady state is here and not in
     * {@link #inject}, because a lane that waits must still heal its other faults on time.
     */
    @Override
    public boolean hasTarget(FaultSpec spec) {
        boolean hasTarget = faults.hasTarget(spec); // Asking who leads takes a while, so this comes first.
        if (stopped) return false;
        if (!hasTarget) gate.lacksTarget(spec);
        return hasTarget && gate.admits(spec);
    }

    /** Returns whether a fault waits for the steady state. */
    public boolean awaitsSteadyState() {
        return gate.holdsBack();
    }

    @Override
    public Injected inject(FaultSpec spec) {
        return inject(spec, List.of());
    }

    /** Injects a fault on the caller's lane. */
    @Override
    public Injected inject(FaultSpec spec, List<Evidence> known) {
        if (held) return new Tracked(spec.kind().text(), List.of(), () -> {});
        markInjecting(true);
        try {
            Injected fault = faults.inject(spec, known);
            var open = new MajorityHeal.OpenFault(spec, fault.targets(), fault::heal);
            inForce.add(open);
            return new Tracked(fault.describe(), fault.targets(), () -> {
                if (held) return;
                fault.heal();
                inForce.remove(open);
            });
        } finally {
            markInjecting(false);
        }
    }

    private record Tracked(String describe, List<String> targets, Runnable healing) implements Injected {
        @Override
        public void heal() {
            healing.run();
        }
    }

    private synchronized void markInjecting(boolean begins) {
        if (begins) {
            injecting.add(Thread.currentThread());
            if (aborted) Thread.currentThread().interrupt();
        } else {
            injecting.remove(Thread.currentThread());
            Thread.interrupted(); // An abort must not cut the heal short too.
        }
    }

    @Override
    public Optional<MomentSensor> sensor(Moment.OnEvent moment) {
        return faults.sensor(moment);
    }

    @Override
    public void observe() {
        if (!inForce.isEmpty()) faults.observe();
    }

    @Override
    public void healAll() {
        faults.healAll();
        inForce.clear();
    }

    /** Says in a few words what the caller's lane does. */
    public synchronized void show(String text) {
        shown.compute(Thread.currentThread(), (lane, before) -> text.isEmpty() ? null : text);
        display.accept(String.join(", ", shown.values()));
    }

    /** Returns whether a fault is being injected, is in force or is being healed. */
    public synchronized boolean hasFault() {
        return !injecting.isEmpty() || !inForce.isEmpty();
    }

    /** Returns whether the next fault waits until every node serves. */
    public boolean awaitsRecovery() {
        return awaitsRecovery;
    }

    void awaitsRecovery(boolean waits) {
        awaitsRecovery = waits;
    }

    public boolean isStopped() {
        return stopped;
    }

    /** Returns whether the timed faults stay in force until {@link #end}. */
    boolean leavesHealsToCaller() {
        return callerHeals;
    }

    /** Injects nothing more, and begins to heal. */
    public void stop() {
        stopped = true;
    }

    /** Does the same, and cuts short the injections that are under way. */
    public synchronized void abort() {
        stop();
        aborted = true;
        injecting.forEach(Thread::interrupt);
    }

    /** Injects nothing more, and leaves every fault in force until {@link #end}, whatever the lanes ask for. */
    public void hold() {
        callerHeals = true;
        held = true;
        stop();
    }

    /** Injects nothing more, and returns the timed faults in force, which stay so until {@link #end}. */
    public List<MajorityHeal.OpenFault> freeze() throws InterruptedException {
        callerHeals = true;
        awaitLanes();
        return List.copyOf(inForce);
    }

    /** Returns when everything is healed. */
    public void end() throws InterruptedException {
        try {
            awaitLanes();
        } finally {
            if (callerHeals) healAll();
        }
    }

    private void awaitLanes() throws InterruptedException {
        stop();
        supervisor.join(HEALED_WITHIN.toMillis());
        if (supervisor.isAlive()) throw notHealed();
        if (failure != null) throw new IllegalStateException("the nemesis failed: " + failure.getMessage(), failure);
    }

    private void supervise() {
        while (!until(OBSERVE_EVERY, POLL_MILLIS, this::isStopped)) guard(this::observe);
        Deadline.await(HEALED_WITHIN, lanes::isEmpty);
        if (callerHeals) return;
        show("healing");
        healAll();
        show("");
    }
}

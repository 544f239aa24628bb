package io.minos.scenarios.runner.internal.schedule;

import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.internal.threads.Waits;
import io.minos.scenarios.liveness.internal.MajorityHeal;
import io.minos.scenarios.runner.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the scenario's faults while the load goes on, and heals all at its end. The faults share the nemesis
 * thread, except those that wait for an event: each of these has its own, since it must come within milliseconds, also
 * while the fault that causes the event is still being injected. If all faults are independent, each has its own
 * thread too, so that no heal waits behind another fault's restart.
 */
public final class FaultSchedule implements RunningFaults {
    private static final Duration POLL = Duration.ofMillis(50);
    /** A thread with a sensor spends its time waiting for that, and rests only while its fault is not due. */
    private static final Duration POLL_WITH_SENSOR = Duration.ofMillis(10);
    private static final long OBSERVE_NANOS = Duration.ofSeconds(1).toNanos();
    /** Asking who leads may take a second, which would prolong a shorter cut than this many times over. */
    private static final Duration BRIEF = Duration.ofMillis(400);
    /** A heal may restart every node and free a disk, and is tried three times; each step has a deadline of its own. */
    private static final Duration END_WITHIN = Duration.ofMinutes(10);
    private static final Set<FaultKind> OF_PROCESSES = Set.of(FaultKind.KILL, FaultKind.PAUSE, FaultKind.POWER_CUT);

    /** The faults of one thread. */
    private final class Lane {
        private final StoppableFaults faults;
        private final FaultRounds rounds;
        private volatile boolean through;
        private volatile boolean inForce;
        private volatile boolean pending;
        private volatile boolean awaitsRecovery;
        private volatile String shown = "";

        Lane(List<FaultSpec> specs, Faults all, ClusterState state, Duration load) {
            faults = new StoppableFaults(all);
            rounds = new FaultRounds(specs, faults, state, load, clock::nanos, events.operations(), this::show);
            through = specs.isEmpty();
        }

        private void show(String text) {
            shown = text;
            display.accept(lanes.stream().map(lane -> lane.shown).filter(one -> !one.isEmpty())
                    .collect(Collectors.joining(", ")));
        }

        void work(Duration period, Runnable afterRound) {
            try {
                while (!ended && failure == null) {
                    long startNanos = clock.nanos();
                    rounds.next(() -> ended);
                    inForce = rounds.anyInForce();
                    pending = rounds.neverInjected().stream().anyMatch(spec -> !spec.optional());
                    awaitsRecovery = rounds.awaitsRecovery();
                    afterRound.run();
                    through = rounds.areThrough();
                    long now = clock.nanos();
                    long rest = startNanos + period.toNanos() - now;
                    clock.sleepUntil(now + Math.min(rest, rounds.nanosUntilDue(period)));
                }
            } catch (InterruptedException e) {
                // aborted; healing is all that is left to do
            } catch (RuntimeException | Error e) {
                failure = e;
            }
        }
    }

    private final RunClock clock;
    private final ScheduleEvents events;
    private final Consumer<String> display;
    private final Lane timed;
    private final List<Lane> lanes = new ArrayList<>();
    private final List<Thread> laneThreads = new ArrayList<>();
    private final Thread thread;
    private volatile boolean ended;
    private volatile boolean callerHeals;
    private volatile @Nullable Throwable failure;
    private long observedNanos;

    /**
     * The load begins now.
     *
     * @param load how long it is, as the scenario says
     * @param display takes a few words on the faults in force, whenever they change
     */
    public FaultSchedule(List<FaultSpec> specs, Duration load, Faults faults, RunClock clock, ScheduleEvents events,
            Consumer<String> display) {
        this.clock = clock;
        observedNanos = clock.nanos();
        this.events = events;
        this.display = display;
        List<FaultSpec> others = new ArrayList<>();
        boolean sideBySide = specs.stream().allMatch(FaultSchedule::isIndependent);
        for (FaultSpec spec : specs) {
            if (sideBySide) {
                Lane lane = new Lane(List.of(spec), faults, events.state(), load);
                lane.rounds.keepRate();
                addLane(spec, lane, () -> lane.work(POLL, () -> {}));
                continue;
            }
            spec.trigger().event().flatMap(events.sensors())
                    .ifPresentOrElse(sensor -> addLane(spec, sensor, faults, load), () -> others.add(spec));
        }
        timed = new Lane(others, faults, events.state(), load);
        lanes.add(timed);
        laneThreads.forEach(Thread::start);
        thread = clock.newThread("nemesis", this::work);
        thread.start();
    }

    private void addLane(FaultSpec spec, ScheduleEvents.Sensor sensor, Faults faults, Duration load) {
        Lane lane = new Lane(List.of(spec), faults, new ClusterState() {
            @Override
            public Optional<Moment.Seen> await(Moment.OnEvent moment) {
                return sensor.await().apply(POLL);
            }
        }, load);
        addLane(spec, lane, () -> {
            try {
                lane.work(POLL_WITH_SENSOR, () -> {});
            } finally {
                sensor.close().run();
            }
        });
    }

    private void addLane(FaultSpec spec, Lane lane, Runnable work) {
        lanes.add(lane);
        laneThreads.add(clock.newThread("nemesis-" + spec.kind().text(), work));
    }

    /**
     * Returns whether a fault needs nothing from the others. It may miss if another takes its target, and it neither
     * takes turns nor needs healthy peers, as a change of members does.
     */
    private static boolean isIndependent(FaultSpec spec) {
        return spec.optional() && spec.trigger() instanceof Trigger.Every every && every.overlaps()
                && (spec.kind().isBetweenNodes() || spec.kind().needsClients() || OF_PROCESSES.contains(spec.kind()));
    }

    /** Whether the load may end without cutting a fault short: each has had its turn, or will not have one. */
    public boolean isThrough() {
        return lanes.stream().allMatch(lane -> lane.through) || !thread.isAlive();
    }

    /** Returns whether a fault that is not optional has yet to come for the first time. */
    public boolean hasPendingFault() {
        return lanes.stream().anyMatch(lane -> lane.pending);
    }

    @Override
    public boolean hasFault() {
        return lanes.stream().anyMatch(lane -> lane.inForce || lane.faults.isInjecting());
    }

    @Override
    public boolean awaitsRecovery() {
        return timed.awaitsRecovery;
    }

    @Override
    public void abort() {
        ended = true;
        lanes.forEach(lane -> lane.faults.stop());
    }

    /** The load is over: heals everything, and returns, when that is done, the faults that were never injected. */
    public List<FaultSpec> end() throws InterruptedException {
        try {
            awaitThreads();
        } finally {
            if (callerHeals) {
                healAll();
            }
        }
        return lanes.stream().flatMap(lane -> lane.rounds.neverInjected().stream()).toList();
    }

    /** Injects nothing more, and returns the faults in force, which stay so until {@link #end}. */
    public List<MajorityHeal.OpenFault> freeze() throws InterruptedException {
        callerHeals = true;
        awaitThreads();
        return lanes.stream().flatMap(lane -> lane.rounds.open()).toList();
    }

    private void awaitThreads() throws InterruptedException {
        ended = true;
        thread.join(END_WITHIN.toMillis());
        if (thread.isAlive()) {
            throw new IllegalStateException("the faults were not healed within " + END_WITHIN.toSeconds() + " s");
        }
        if (failure != null) {
            throw new IllegalStateException("the nemesis failed: " + failure.getMessage(), failure);
        }
    }

    private void work() {
        timed.work(POLL, this::observe);
        Thread.interrupted(); // an abort interrupts an injection, and must not cut the wait below short
        laneThreads.forEach(other -> Waits.unlessInterrupted(() -> other.join(END_WITHIN.toMillis())));
        if (!callerHeals) {
            healAll();
        }
    }

    private void healAll() {
        display.accept("healing");
        timed.faults.healAll();
        display.accept("");
    }

    private void observe() {
        if (lanes.stream().anyMatch(lane -> lane.inForce) && clock.nanos() - observedNanos >= OBSERVE_NANOS
                && !timed.rounds.hasCutShorterThan(BRIEF)) {
            observedNanos = clock.nanos();
            timed.faults.observe();
        }
    }
}

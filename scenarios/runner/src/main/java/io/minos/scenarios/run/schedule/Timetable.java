package io.minos.scenarios.run.schedule;

import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultPlan;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Injects each fault when its trigger says, and heals it when its time is over. Injections keep the distances that the
 * scenario gives them: their clock stands still while a fault is injected or healed, and for a while when a one-off
 * fault waits for somebody to hit. A {@link PunctualHeal} keeps that from prolonging a fault. For one thread.
 */
final class Timetable {
    /** A leader comes back within seconds; a node that is dead until the end of the load does not, and the others must have their turn. */
    private static final long WAITED_FOR_MAX_NANOS = Duration.ofSeconds(30).toNanos();

    private record InForce(Faults.Injected fault, long healAtNanos, FaultSpec spec) {
        InForce healedEarlier(long nanos) {
            return healAtNanos == Long.MAX_VALUE ? this : new InForce(fault, healAtNanos - nanos, spec);
        }

        boolean repeats() {
            return spec.trigger().repetition().isPresent();
        }
    }

    private final Faults faults;
    private final Duration recoveryBound;
    private final ClusterState state;
    private final FaultPlan plan;
    private final FaultClock clock;
    private final long loadNanos;
    private final Consumer<String> show;
    private final List<InForce> inForce = new ArrayList<>();
    private Optional<FaultSpec> withoutTarget = Optional.empty();
    private Optional<FaultSpec> awaitingRecovery = Optional.empty();
    private Optional<Moment.Seen> moment = Optional.empty();
    private FaultClock.Reading lookedAt;
    private BooleanSupplier awaitsSteadyState = () -> false;
    private BiFunction<Faults.Injected, Duration, Faults.Injected> watch = (fault, length) -> fault;
    private boolean isHeldBack;
    private boolean keepsRate;
    private long waitedNanos;
    /** How long the next fault that needs a recovery has waited for it. */
    private long recoveryNanos;

    /**
     * The load begins now.
     *
     * @param state for faults that wait for a moment
     * @param load how long it is, as the scenario says
     * @param operations invoked so far
     * @param show told what is going on, in a few words, whenever that changes
     */
    Timetable(
            List<FaultSpec> specs,
            Faults faults,
            ClusterState state,
            Duration load,
            Duration recoveryBound,
            LongSupplier nanos,
            LongSupplier operations,
            Consumer<String> show) {
        this.faults = faults;
        this.recoveryBound = recoveryBound;
        this.state = state;
        this.plan = new FaultPlan(specs, 0);
        this.clock = new FaultClock(nanos, operations);
        this.loadNanos = load.toNanos();
        this.show = show;
        this.lookedAt = clock.read();
    }

    /** Lets the clock run on while a fault is injected or healed, since no other fault has to keep its distance. */
    Timetable keepingRate() {
        keepsRate = true;
        return this;
    }

    /** Stops the clock while any fault waits for the steady state, so that each keeps its length and its distance. */
    Timetable standingStillWhile(BooleanSupplier faultWaits) {
        awaitsSteadyState = faultWaits;
        return this;
    }

    /** Gives each fault a lane of this scheduler, which heals it on time while this thread is busy. */
    Timetable healingOnLanesOf(FaultScheduler scheduler) {
        watch = (fault, length) -> new PunctualHeal(fault, length, scheduler);
        return this;
    }

    /** Heals and injects what is due, in the order in which it is; to be called many times a second. */
    void next(BooleanSupplier ended) {
        Optional<String> waitedBefore = waiting();
        if (awaitingRecovery.isPresent()) {
            recoveryNanos += waitOn();
        } else if (isHeldBack) {
            waitOn();
        } else if (withoutTarget.isPresent() && waitedNanos < WAITED_FOR_MAX_NANOS) {
            waitedNanos += waitOn();
        }
        boolean something = true;
        while (something && !ended.getAsBoolean()) {
            something = step();
        }
        isHeldBack = awaitsSteadyState.getAsBoolean();
        if (!waiting().equals(waitedBefore)) {
            show();
        }
    }

    /** What is to come waits with the one that waits; what is in force does not, since its heal may be what is waited for. */
    private long waitOn() {
        long waited = clock.read().nanos() - lookedAt.nanos();
        clock.setBack(lookedAt);
        inForce.replaceAll(fault -> fault.healedEarlier(waited));
        return waited;
    }

    /** One heal or one injection. On a busy machine this thread may come late, and find several due. */
    private boolean step() {
        FaultClock.Reading now = clock.read();
        Optional<InForce> over = inForce.stream()
                .min(Comparator.comparingLong(InForce::healAtNanos))
                .filter(fault -> now.nanos() >= fault.healAtNanos());
        lookedAt = new FaultClock.Reading(over.map(InForce::healAtNanos).orElse(now.nanos()), now.operations());
        withoutTarget = Optional.empty();
        awaitingRecovery = Optional.empty();
        Optional<FaultSpec> due = plan.next(lookedAt.nanos(), lookedAt.operations(), this::may);
        if (due.isPresent()) {
            inject(due.get());
        } else {
            over.ifPresent(this::heal);
        }
        return due.isPresent() || over.isPresent();
    }

    private void heal(InForce over) {
        inForce.remove(over);
        show.accept("healing " + over.fault().describe());
        over.fault().heal();
        if (!keepsRate) clock.setBack(lookedAt);
        show();
    }

    private boolean may(FaultSpec spec) {
        if (awaitingRecovery.isPresent()) {
            return false;
        }
        Optional<Trigger.Every> repetition = spec.trigger().repetition();
        if (repetition.isPresent()
                && inForce.stream()
                        .anyMatch(other -> other.spec() == spec
                                || other.repeats() && !repetition.get().overlaps())) {
            return false;
        }
        Optional<Moment> awaited = spec.trigger().moment();
        moment = awaited.flatMap(one -> one.in(state));
        if (awaited.isPresent()) {
            boolean now = moment.isPresent() && faults.hasTarget(spec.at(moment.get()));
            if (spec.trigger().awaitsRecovery()) {
                awaitingRecovery = now ? Optional.empty() : Optional.of(spec);
                recoveryNanos = now ? 0 : recoveryNanos;
            }
            return now;
        }
        boolean there = faults.hasTarget(aimed(spec));
        if (!there && repetition.isEmpty() && !spec.optional()) {
            withoutTarget = Optional.of(spec);
        }
        return there;
    }

    /**
     * Faults for the leader that are due at the same time mean the same node, although injecting the first can outlast
     * an election. This does not hold for a second fault of the same part, or after a crash: those mean the successor.
     */
    private FaultSpec aimed(FaultSpec spec) {
        if (!(spec.target() instanceof Target.Leader && time(spec) instanceof Trigger.After)) {
            return spec;
        }
        return inForce.stream()
                .filter(other -> other.spec().target() instanceof Target.Leader
                        && time(other.spec()).equals(time(spec)))
                .filter(other -> leavesRunning(other.spec().kind())
                        && !other.fault().targets().isEmpty())
                .map(other -> spec.withTarget(new Target.Named(other.fault().targets())))
                .filter(faults::hasTarget)
                .findFirst()
                .orElse(spec);
    }

    /** Waiting for a recovery does not change a fault's time, because the clock stands still meanwhile. */
    private static Trigger time(FaultSpec spec) {
        return spec.trigger() instanceof Trigger.When when && when.awaitsRecovery() ? when.due() : spec.trigger();
    }

    private static boolean leavesRunning(FaultKind kind) {
        return kind.isBetweenNodes() || kind.definition().freezesProcess();
    }

    private void inject(FaultSpec spec) {
        show.accept("injecting " + spec.kind().text());
        Faults.Injected fault = moment.filter(now -> !spec.trigger().awaitsRecovery())
                .map(now -> faults.inject(spec.at(now), List.of(Evidence.note("moment", now.detail()))))
                .orElseGet(() -> faults.inject(aimed(spec)));
        FaultClock.Reading due = due(spec);
        if (!keepsRate) clock.setBack(due);
        inForce.add(new InForce(
                watch.apply(fault, spec.duration()),
                spec.duration().isZero()
                        ? Long.MAX_VALUE
                        : due.nanos() + spec.duration().toNanos(),
                spec));
        show();
    }

    /** When it should have been injected, which may be a while ago. An optional fault that came late puts off no other. */
    private FaultClock.Reading due(FaultSpec spec) {
        if (spec.optional()) {
            return lookedAt;
        }
        if (spec.trigger() instanceof Trigger.After after) {
            return new FaultClock.Reading(after.delay().toNanos(), lookedAt.operations());
        }
        return spec.trigger() instanceof Trigger.Operations enough
                ? new FaultClock.Reading(lookedAt.nanos(), enough.count())
                : lookedAt;
    }

    private void show() {
        String names = inForce.stream().map(fault -> fault.fault().describe()).collect(Collectors.joining(", "));
        show.accept(names
                + waiting().map(text -> (names.isEmpty() ? "" : ", ") + text).orElse(""));
    }

    private Optional<String> waiting() {
        return awaitingRecovery
                .map(spec -> spec.kind().text() + " waits for recovery")
                .or(() -> isHeldBack ? Optional.of("waiting for the steady state") : Optional.empty())
                .or(() -> withoutTarget.map(spec -> spec.kind().text() + " waits for a target"));
    }

    boolean awaitsRecovery() {
        return awaitingRecovery.isPresent();
    }

    /** Returns how long it is until the next heal or injection, or the bound if that is less. */
    long nanosUntilDue(Duration bound) {
        long now = clock.read().nanos();
        long due = plan.askAgainNanos(now, bound);
        return inForce.stream()
                .mapToLong(fault -> fault.healAtNanos() - now)
                .reduce(Math.min(bound.toNanos(), due - now), Math::min);
    }

    /** Whether every fault has had its turn, or else all the time that the scenario gives it. */
    boolean areThrough() {
        if (awaitsRecovery() && recoveryNanos >= recoveryBound.toNanos()) {
            return true;
        }
        boolean waits = awaitingRecovery
                .filter(spec -> spec.trigger().repetition().isEmpty())
                .isPresent();
        return clock.read().nanos() >= loadNanos
                || !waits && plan.allHadTheirTurn() && inForce.stream().allMatch(InForce::repeats);
    }

    /** Returns whether no fault is to come in the time of the load, and those in force last until the load ends. */
    boolean arePlayed() {
        return (plan.askAgainNanos(0, Duration.ZERO) == Long.MAX_VALUE || areThrough())
                && inForce.stream().allMatch(fault -> fault.spec().duration().isZero());
    }

    List<FaultSpec> neverInjected() {
        return plan.neverInjected();
    }
}

package io.minos.scenarios.run.load;

import io.minos.checker.history.Effects;
import io.minos.checker.measure.plan.ArrivalAccount;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.nemesis.surge.Surge;
import io.minos.scenarios.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Gives the attempts of an {@link ArrivalSchedule} to the idle clients of a {@link LoadPlan}, and plans their retries.
 *
 * <p>An attempt can be late for two reasons, which this class keeps apart. If Minos takes the attempt from the schedule
 * late, that is a stall of Minos. If the attempt then finds every client busy, that counts against the store: the
 * attempt waits briefly, and fails without being sent.
 *
 * @param <C> a client, which has one open request at a time
 */
public final class OpenLoop<C> {
    /** A shorter delay is ordinary scheduling noise. */
    public static final Duration STALL_MIN = Duration.ofMillis(20);
    /** The store gets as long to work off the arrears of a stall as they took to pile up. */
    static final Duration WAIT_MAX = ArrivalSchedule.ARREARS_MAX;

    /** Carries out what the loop decides. */
    public interface Driver<C> {
        /** Sends the operation. The caller later reports its outcome to {@link OpenLoop#ended}. */
        void send(LoadPlan.Order<C> order, Attempt attempt);

        /** Records an attempt that has failed without being sent. */
        void reject(String node, Operation operation, Attempt attempt, CallError error);

        /** Records that Minos has been behind its schedule for this long, until now. */
        void stall(long nanos);
    }

    private record Waiting(Attempt attempt, long untilNanos) {}

    private final Scenario scenario;
    private final LoadPlan<C> plan;
    private final Function<C, String> nodeOf;
    private final Driver<C> driver;
    private final RandomGenerator random;
    private final ArrivalSchedule schedule;
    private final RetryBudget budget;
    private final CallError notSent;
    /** There is a queue for each set of nodes, so that a surge on one node does not hold up the others. */
    private final Map<List<String>, Deque<Waiting>> waiting = new LinkedHashMap<>();

    private final Map<C, Attempt> open = new LinkedHashMap<>();
    private List<Surge> surges = List.of();
    private boolean paused = true;
    private long stalledUntilNanos = Long.MIN_VALUE;
    private long lateNanosMax;
    private long requests;
    private long retries;
    private long unsent;
    private int openMax;

    public OpenLoop(
            Scenario scenario,
            List<String> nodes,
            LoadPlan<C> plan,
            Function<C, String> nodeOf,
            Driver<C> driver,
            RandomGenerator random) {
        this.scenario = scenario;
        this.plan = plan;
        this.nodeOf = nodeOf;
        this.driver = driver;
        this.random = random;
        schedule = new ArrivalSchedule(List.copyOf(nodes), scenario.rate(), random);
        budget = new RetryBudget(scenario.retry().budgetPercent(), scenario.rate());
        notSent = new CallError(
                ArrivalAccount.NO_FREE_CLIENT,
                true,
                "every client had an open request; concurrency is " + scenario.concurrency());
    }

    /**
     * Sets the rate of the usual requests and the surges in force. A rate of zero pauses the load: the attempts that
     * wait are given up, and the schedule begins anew with the next rate.
     */
    public void follow(double perSecond, List<Surge> inForce, long nowNanos) {
        paused = perSecond == 0;
        surges = paused ? List.of() : inForce;
        schedule.follow(perSecond, surges, nowNanos);
        if (paused) waiting.clear();
    }

    /** Does the next thing that is due, and returns false if nothing is. */
    public boolean step(long nowNanos) {
        Deque<Waiting> first = null;
        for (Deque<Waiting> queue : waiting.values()) {
            if (isReady(queue, nowNanos)
                    && (first == null
                            || queue.element().untilNanos() < first.element().untilNanos())) {
                first = queue;
            }
        }
        if (first != null) {
            dispatch(first.remove().attempt(), nowNanos);
            return true;
        }
        if (schedule.nextDueNanos() > nowNanos) return false;
        noteLateness(schedule.nextDueNanos(), nowNanos);
        schedule.take(nowNanos)
                .ifPresent(attempt -> waiting.computeIfAbsent(attempt.nodes(), any -> new ArrayDeque<>())
                        .add(new Waiting(attempt, nowNanos + WAIT_MAX.toNanos())));
        return true;
    }

    /** Returns when {@link #step} has something to do, unless an operation ends before. */
    public long nextDueNanos() {
        long dueNanos = schedule.nextDueNanos();
        for (Deque<Waiting> queue : waiting.values()) {
            if (!queue.isEmpty()) dueNanos = Math.min(dueNanos, queue.element().untilNanos());
        }
        return dueNanos;
    }

    private boolean isReady(Deque<Waiting> queue, long nowNanos) {
        Waiting head = queue.peek();
        return head != null && (head.untilNanos() <= nowNanos || plan.hasIdle(clientsFor(head.attempt())));
    }

    private Predicate<C> clientsFor(Attempt attempt) {
        return client -> attempt.nodes().contains(nodeOf.apply(client));
    }

    /**
     * Notes that Minos does only now what was due earlier. The stalls do not overlap, so their lengths add up to the
     * time that Minos was behind.
     */
    public void noteLateness(long dueNanos, long nowNanos) {
        lateNanosMax = Math.max(lateNanosMax, nowNanos - dueNanos);
        long unreportedNanos = nowNanos - Math.max(dueNanos, stalledUntilNanos);
        if (unreportedNanos >= STALL_MIN.toNanos()) {
            stalledUntilNanos = nowNanos;
            driver.stall(unreportedNanos);
        }
    }

    /** An attempt for which the workloads have no request now is dropped. */
    private void dispatch(Attempt attempt, long nowNanos) {
        if (plan.hasIdle(clientsFor(attempt))) {
            plan.assign(clientsFor(attempt), attempt.f(), nowNanos).ifPresent(order -> send(order, attempt));
            return;
        }
        Optional<Operation> operation = plan.reject(attempt.f(), notSent, nowNanos);
        if (operation.isPresent()) {
            count(attempt);
            String node = attempt.nodes().get((int) (unsent++ % attempt.nodes().size()));
            driver.reject(node, operation.get(), attempt, notSent);
        }
    }

    private void send(LoadPlan.Order<C> order, Attempt attempt) {
        count(attempt);
        if (attempt.number() == 1) budget.deposit();
        open.put(order.client(), attempt);
        openMax = Math.max(openMax, open.size());
        for (Surge surge : surges) {
            if (surge.targets().contains(nodeOf.apply(order.client()))) surge.countSent();
        }
        if (attempt.surge() != null) attempt.surge().countExtra();
        driver.send(order, attempt);
    }

    private void count(Attempt attempt) {
        if (attempt.number() == 1) {
            requests++;
        } else {
            retries++;
        }
    }

    /** Takes the outcome of any operation of the load, and plans a retry if the policy allows one. */
    public void ended(C client, Operation operation, Outcome<Answer> outcome, long nowNanos) {
        Attempt attempt = open.remove(client);
        if (attempt == null) return;
        if (attempt.surge() != null) attempt.surge().countEnded(outcome instanceof Outcome.Ok);
        if (!paused
                && isWorthRetrying(operation, outcome)
                && attempt.number() < scenario.retry().attempts()
                && budget.withdraw()) {
            schedule.add(
                    attempt.retry(operation.f(), nowNanos + scenario.retry().waitNanos(attempt.number(), random)));
        }
    }

    /** A refusal of the request itself would only come again, and a call that blocks is meant to time out. */
    private static boolean isWorthRetrying(Operation operation, Outcome<Answer> outcome) {
        if (LoadPlan.rest(outcome).isZero()) return false;
        Effects effects = operation.asked().effects();
        return !effects.blocks() && effects.subject() != Effects.Subject.CLUSTER;
    }

    public ArrivalAccount account() {
        return new ArrivalAccount(
                requests,
                retries,
                scenario.concurrency(),
                openMax,
                unsent,
                schedule.skipped(),
                Duration.ofNanos(lateNanosMax).toMillis());
    }
}

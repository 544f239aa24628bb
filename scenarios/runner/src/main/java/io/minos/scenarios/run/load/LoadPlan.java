package io.minos.scenarios.run.load;

import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.WorkloadAction;
import io.minos.checker.measure.plan.ArrivalAccount;
import io.minos.checker.rule.etcd.ApiErrors;
import io.minos.checker.rule.etcd.AuthErrors;
import io.minos.checker.rule.etcd.auth.AuthCheck;
import io.minos.checker.rule.register.ReadersWorkload;
import io.minos.checker.rule.register.SessionsWorkload;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.generator.Audit;
import io.minos.scenarios.scenario.generator.Generator;
import io.minos.scenarios.scenario.generator.Mix;
import io.minos.scenarios.scenario.generator.Pace;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which client does what next, and when.
 *
 * @param <C> a client: it does one thing at a time
 */
public final class LoadPlan<C> {
    /** How long a client rests after an error, so that a dead node is asked a few times a second and not as fast as it refuses. */
    private static final Duration REST_AFTER_FAIL = Duration.ofMillis(100);
    private static final Duration REST_AFTER_INFO = Duration.ofMillis(400);
    /** How far behind its rate the load may fall before the arrears are dropped. */
    private static final Duration ARREARS_MAX = Duration.ofMillis(200);
    private static final Duration ASK_AGAIN_AFTER = Duration.ofMillis(2);
    private static final int DRAWS_MAX = 100_000;
    /** A retry misses an operation that makes up 2% of the load less than once in 50 times. */
    private static final int DRAWS_FOR_RETRY_MAX = 200;
    private static final Outcome<Answer> PASSED_OVER = Outcome.of(new CallError(ArrivalAccount.NO_FREE_CLIENT, true, ""));
    /** A higher rate is meant to keep every client busy. */
    private static final double RESERVES_UP_TO_RATE = 2_000;

    /** The client is busy until it is {@link #ended}. */
    public record Order<C>(C client, Operation operation) {}

    private record Resting<C>(long untilNanos, C client) {}

    private final Predicate<Operation> answers;
    private final RandomGenerator random;
    private Pace pace;
    private boolean paused;
    private final CompactionSchedule compactions;
    /** Whether the caller decides when the working clients send, by {@link #assign}. They then never rest. */
    private final boolean openLoop;
    private final List<C> working;
    private final Map<C, Integer> numbers = new LinkedHashMap<>();
    private final Deque<C> idle;
    private final PriorityQueue<Resting<C>> resting = new PriorityQueue<>(Comparator.comparingLong(Resting::untilNanos));
    private final Readers<C> readers;
    private final Sessions<C> sessions;
    private final HeldLeases leases = new HeldLeases();
    private final FollowUps followUps;
    private final SpotReads<C> spotReads;
    /** One for each node, or none in a run without rounds. */
    private final List<ClientReserve<C>> reserves;
    private final int nodes;
    /** A storm has the next fault before the usual rest is over. */
    private final long restNanosMax;
    /** The follow-ups that are yet to be sent, and the clients that have one. No generator learns of them. */
    private final Deque<Order<C>> immediate = new ArrayDeque<>();
    private final Set<C> followingUp = new HashSet<>();
    private Generator generator;
    private long dueNanos;
    private int underWay;
    private long revision;

    /**
     * Who the clients of a scenario are.
     *
     * @param working share the load
     * @param reading one a node, for the workload that does nothing but read; empty: there is none
     * @param roaming go from node to node, as many as the workload of sessions has; empty: there is none
     */
    public record Clients<C>(List<C> working, List<C> reading, List<C> roaming) {
        public Clients {
            working = List.copyOf(working);
            reading = List.copyOf(reading);
            roaming = List.copyOf(roaming);
        }
    }

    /**
     * @param supports whether the store supports the operations of a name, which selects the workloads' generators
     * @param answers whether it supports a particular request; it must support some request of each workload at any time
     */
    public LoadPlan(Scenario scenario, Clients<C> clients, Predicate<String> supports, Predicate<Operation> answers,
            RandomGenerator random, long nowNanos) {
        this.answers = answers;
        this.random = random;
        this.pace = new Pace(scenario.rate());
        this.generator = mix(scenario, supports);
        this.openLoop = scenario.openLoop();
        this.working = clients.working();
        working.forEach(client -> numbers.putIfAbsent(client, numbers.size()));
        this.followUps = new FollowUps(scenario);
        this.nodes = scenario.clientNodeCount();
        this.spotReads = new SpotReads<>(scenario);
        this.reserves = IntStream.range(0, scenario.hasStorm() || !scenario.episodes().isEmpty() ? nodes : 0)
                .mapToObj(node -> new ClientReserve<C>((working.size() + nodes - 1 - node) / nodes, scenario.timeout()))
                .toList();
        this.restNanosMax = (scenario.hasStorm() ? REST_AFTER_FAIL : REST_AFTER_INFO).toNanos();
        this.idle = new ArrayDeque<>(clients.working());
        this.readers = new Readers<>(clients.reading(), Duration.ofSeconds(1).toNanos() / Math.max(1, readsPerSecond(scenario)), nowNanos,
                answers.test(Operation.request(new Action.Read("", true))));
        this.sessions = new Sessions<>(clients.roaming(), sessions(scenario), nowNanos);
        this.dueNanos = nowNanos;
        boolean compacts = answers.test(Operation.request(new Action.Compact(1)));
        this.compactions = new CompactionSchedule(compacts ? scenario.compactEvery() : Duration.ZERO, nowNanos);
    }

    /** At each node, by a client of its own; 0: the scenario has no such workload. */
    public static int readsPerSecond(Scenario scenario) {
        return scenario.workloads(ReadersWorkload.class).mapToInt(ReadersWorkload::rate).sum();
    }

    /** Empty: the scenario has no such workload. */
    public static Optional<SessionsWorkload> sessions(Scenario scenario) {
        return scenario.workloads(SessionsWorkload.class).findFirst();
    }

    private static Generator mix(Scenario scenario, Predicate<String> supports) {
        return new Mix(scenario.sharingWorkloads()
                .map(workload -> new Mix.Part(workload.prefix(), workload.share(), Generator.of(workload, supports)))
                .toList());
    }

    /** Puts another generator around that of the workloads, before the first order. */
    public void decorate(UnaryOperator<Generator> around) {
        generator = around.apply(generator);
    }

    /** Changes the shares of the workloads with these prefixes. */
    public void setShares(Map<String, Integer> shares) {
        generator = generator.withShares(shares);
    }

    /** Changes the rate. At zero, only the readers go on. */
    public void setRate(double perSecond, long nowNanos) {
        if (perSecond > 0 && (paused || perSecond != pace.perSecond())) {
            pace = new Pace(perSecond);
            dueNanos = nowNanos;
        }
        paused = perSecond == 0;
    }

    /** Reads the objects that were written last through the node with this index, as soon as it has an idle client. */
    public void readAt(int node, long nowNanos) {
        spotReads.begin(node, nowNanos);
    }

    /** What is to be done now; empty: nothing, for now. */
    public Optional<Order<C>> next(long nowNanos) {
        wake(nowNanos);
        Optional<Order<C>> order = Optional.ofNullable(immediate.poll())
                .or(() -> spotReads.next(nowNanos, node -> takeIdle(other -> other == node)))
                .or(() -> readers.next(nowNanos, random))
                .or(() -> paused ? Optional.empty() : sessions.next(nowNanos, random));
        if (order.isEmpty() && !paused && !openLoop && nowNanos >= dueNanos && !idle.isEmpty()) {
            order = work(client -> maySend(client, nowNanos), null, nowNanos);
            dueNanos = order.isEmpty() && idle.stream().anyMatch(client -> maySend(client, nowNanos))
                    ? nowNanos + ASK_AGAIN_AFTER.toNanos()
                    : Math.max(dueNanos, nowNanos - ARREARS_MAX.toNanos()) + pace.intervalNanos(random);
        }
        underWay += order.isPresent() ? 1 : 0;
        order.map(Order::client).ifPresent(client -> reserve(client).ifPresent(own -> own.sent(client, nowNanos)));
        return order;
    }

    /** Returns whether one of these working clients has no open request. */
    public boolean hasIdle(Predicate<C> among) {
        for (C client : idle) {
            if (among.test(client)) return true;
        }
        return false;
    }

    /**
     * Gives a request of an open loop to one of these clients; empty if the workloads have none for the idle ones.
     *
     * @param retried the name of the operation that the request retries, if it is a retry
     */
    public Optional<Order<C>> assign(Predicate<C> among, @Nullable String retried, long nowNanos) {
        Optional<Order<C>> order = work(among, retried, nowNanos);
        underWay += order.isPresent() ? 1 : 0;
        return order;
    }

    /** Draws a request of an open loop that no client is free for, and tells its workload that it has failed. */
    public Optional<Operation> reject(@Nullable String retried, CallError error, long nowNanos) {
        Optional<Operation> operation = draw(nowNanos, random.nextInt(working.size()), retried);
        operation.ifPresent(failed -> generator = generator.observe(failed, new Outcome.Fail<>(error)));
        return operation;
    }

    /** Returns the client's place among the working ones, or -1. */
    private int number(C client) {
        return numbers.getOrDefault(client, -1);
    }

    private Optional<ClientReserve<C>> reserve(C client) {
        int index = reserves.isEmpty() ? -1 : number(client);
        return index < 0 ? Optional.empty() : Optional.of(reserves.get(index % nodes));
    }

    private boolean maySend(C client, long nowNanos) {
        return pace.perSecond() > RESERVES_UP_TO_RATE || reserve(client).map(own -> own.allows(nowNanos)).orElse(true);
    }

    /** Takes an idle client of such a node, for a request of which no generator learns. */
    private Optional<C> takeIdle(IntPredicate node) {
        Optional<C> taken = idle.stream().filter(client -> node.test(number(client) % nodes)).findFirst();
        taken.ifPresent(idle::remove);
        taken.ifPresent(followingUp::add);
        return taken;
    }

    /** Returns an order for the first idle client that the generators have a request for. */
    private Optional<Order<C>> work(Predicate<C> among, @Nullable String retried, long nowNanos) {
        for (Iterator<C> clients = idle.iterator(); clients.hasNext(); ) {
            C client = clients.next();
            if (!among.test(client)) continue;
            Optional<Operation> operation = retried == null ? operation(nowNanos, number(client))
                    : draw(nowNanos, number(client), retried);
            if (operation.isPresent()) {
                clients.remove();
                return Optional.of(new Order<>(client, operation.get()));
            }
        }
        return Optional.empty();
    }

    private Optional<Operation> operation(long nowNanos, int client) {
        Optional<Action.Compact> compaction = compactions.next(nowNanos, revision, random);
        return compaction.isPresent() ? compaction.map(Operation::request) : draw(nowNanos, client, null);
    }

    /**
     * A retry is drawn anew until it is the same kind of operation. Sending the old one again would write a value
     * twice, and the checks rely on a value to name the one write that made it.
     */
    private Optional<Operation> draw(long nowNanos, int client, @Nullable String retried) {
        Optional<Generator.Step> step = supportedStep(nowNanos, client);
        for (int draws = 1; retried != null && draws < DRAWS_FOR_RETRY_MAX && step.isPresent()
                && !step.get().operation().f().equals(retried); draws++) {
            // Most generators are immutable, and forget a step that is not taken. The others wait for its outcome.
            step.get().next().observe(step.get().operation(), PASSED_OVER);
            step = supportedStep(nowNanos, client);
        }
        step.ifPresent(taken -> generator = taken.next());
        return step.map(Generator.Step::operation);
    }

    private Optional<Generator.Step> supportedStep(long nowNanos, int client) {
        Optional<Generator.Step> step = generator.next(random, nowNanos, client);
        for (int draws = 1; step.isPresent() && !isSupported(step.get().operation()); draws++) {
            if (draws == DRAWS_MAX) {
                throw new HarnessFailure("the workloads generate only requests that the store does not support, such as "
                        + step.get().operation().asked().says());
            }
            step = generator.next(random, nowNanos, client);
        }
        return step;
    }

    private boolean isSupported(Operation operation) {
        return operation.asked() instanceof WorkloadAction || operation.asked() instanceof CustomAction
                || answers.test(operation);
    }

    private void wake(long nowNanos) {
        while (!resting.isEmpty() && resting.peek().untilNanos() <= nowNanos) {
            idle.add(resting.remove().client());
        }
    }

    /** When something is to be done, unless an operation ends before; the end of time if all that can be done is to wait for one. */
    public long nextDueNanos() {
        if (paused) return readers.nextDueNanos(Long.MAX_VALUE);
        long woken = resting.isEmpty() ? Long.MAX_VALUE : resting.peek().untilNanos();
        return readers.nextDueNanos(sessions.nextDueNanos(Math.min(idle.isEmpty() || openLoop ? Long.MAX_VALUE : dueNanos, woken)));
    }

    /** An order was carried out, with this outcome. */
    public void ended(C client, Operation operation, Outcome<Answer> outcome, long nowNanos) {
        underWay--;
        reserve(client).ifPresent(own -> own.ended(client));
        spotReads.ended(client, outcome instanceof Outcome.Ok, nowNanos);
        leases.ended(operation, outcome, nowNanos);
        if (outcome instanceof Outcome.Ok<Answer> ok) {
            readers.changed(operation);
            if (ok.value().told() instanceof Action.Delete delete && delete.deleted() != null && delete.deleted() > 0) {
                compactions.deletedAt(ok.value().facts().revision());
            } else if (ok.value().told() instanceof ApiCall call && call.f().equals(ApiCall.DELETE_RANGE) && call.madeRevision()) {
                compactions.deletedAt(ok.value().facts().revision());
            }
            if (operation.asked() instanceof Action.Compact compact) {
                sessions.compacted(compact.revision());
            }
        }
        long goOnNanos = nowNanos + Math.min(restNanosMax, rest(outcome).toNanos());
        if (readers.ended(client) || sessions.ended(client, outcome, goOnNanos)) {
            return;
        }
        if (!followingUp.remove(client)) {
            generator = generator.observe(operation, outcome);
            if (!reserves.isEmpty()) outcome.success().ifPresent(answer -> spotReads.observe(operation, answer.told()));
            if (!openLoop) {
                outcome.success().flatMap(answer -> followUps.after(answer, random)).map(Operation::request)
                        .filter(answers).ifPresent(followUp -> sendElsewhere(followUp, client));
            }
        }
        if (outcome instanceof Outcome.Ok<Answer> ok) {
            revision = Math.max(revision, ok.value().facts().revision());
            idle.add(client);
        } else if (openLoop || rest(outcome).isZero()) {
            idle.add(client);
        } else {
            resting.add(new Resting<>(goOnNanos, client));
        }
    }

    /** Gives the request to an idle client of another node, in place of the next request that is due. */
    private void sendElsewhere(Operation request, C acknowledged) {
        int node = number(acknowledged) % nodes;
        takeIdle(other -> other != node).ifPresent(client -> {
            immediate.add(new Order<>(client, request));
            dueNanos += pace.intervalNanos(random);
        });
    }

    /** How long a client does nothing after it. */
    public static Duration rest(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Fail<?> fail) {
            String error = fail.error().name();
            return ApiErrors.contains(error) || AuthErrors.contains(error) ? Duration.ZERO : REST_AFTER_FAIL;
        }
        return outcome instanceof Outcome.Ok ? Duration.ZERO : REST_AFTER_INFO;
    }

    /** Until the first of the leases that clients hold runs out, unless it is renewed; empty: they hold none. For any thread. */
    public Optional<Duration> leaseEnds(long nowNanos) {
        return leases.end(nowNanos);
    }

    /** Returns the workloads' audits for one node. No order may be under way. */
    public List<Audit> audits() {
        return generator.audits(answers);
    }

    /**
     * Passes the outcome of its pending request to an audit, if the node has decided that request.
     *
     * @return false if the request is still pending, and should be sent again after a rest
     */
    public static boolean advance(Audit audit, Outcome<Answer> outcome) {
        Action request = audit.pending().orElseThrow().asked();
        boolean decided = outcome.problem().map(error -> AuthCheck.isDecision(request, error.name())).orElse(true);
        if (decided) {
            audit.advance(outcome);
        }
        return decided;
    }

    /** Orders that have not ended. */
    public int underWay() {
        return underWay;
    }
}

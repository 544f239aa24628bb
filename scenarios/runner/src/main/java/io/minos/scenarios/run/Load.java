package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Recorder;
import io.minos.checker.measure.liveness.VanishingWorkload;
import io.minos.checker.measure.plan.ArrivalAccount;
import io.minos.checker.rule.register.SessionsWorkload;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.shape.Shapes;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.nemesis.surge.Surges;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.companion.UnansweredRequests;
import io.minos.scenarios.run.companion.VanishingClients;
import io.minos.scenarios.run.episode.SteeredClients;
import io.minos.scenarios.run.load.Attempt;
import io.minos.scenarios.run.load.LoadPlan;
import io.minos.scenarios.run.load.OpenLoop;
import io.minos.scenarios.run.load.OpenLoopNotes;
import io.minos.scenarios.run.round.RoundSeries;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.generator.Audit;
import io.minos.scenarios.scenario.shape.ScriptedGenerator;
import io.minos.scenarios.scenario.shape.ShapedGenerator;
import io.minos.scenarios.scenario.workload.FinalOperations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The load: one thread, the caller's, carries out a {@link LoadPlan}; {@link ClientProcess}es do the work. If the
 * scenario has open-loop arrivals, an {@link OpenLoop} decides when the working clients send.
 */
final class Load implements AutoCloseable {
    private static final long ASK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** Beyond their own timeout; a busy machine may tell of it late. */
    private static final Duration OUTSTANDING_WITHIN = Duration.ofSeconds(60);
    private static final Duration RESUMED = Duration.ofSeconds(1);

    private final Scenario scenario;
    private final Progress progress;
    /** What other threads have for the thread of the load. */
    private final LinkedBlockingQueue<Runnable> news = new LinkedBlockingQueue<>();
    private final List<ClientProcess> clients = new ArrayList<>();
    private final SharedConnections connections;
    private final LoadPlan<ClientProcess> plan;
    /** Those that the scenario's rate is for. */
    private final Set<ClientProcess> working;
    private final UnansweredRequests unanswered = new UnansweredRequests();
    private final DriverGauge gauge;
    private final List<FinalOperations> finalOperations;
    private final long startNanos;
    private final Surges surges;
    private final @Nullable OpenLoop<ClientProcess> openLoop;
    private @Nullable SteeredClients steering;
    private boolean steered;
    private long steeredNanos;
    private long askedNanos;
    private long worked;
    private @Nullable Throwable failure;

    Load(Scenario scenario, SystemUnderTest system, Recorder recorder, ProcessIds ids, RandomGenerator random, Progress progress) {
        this.scenario = scenario;
        this.progress = progress;
        finalOperations = scenario.workloads().stream().filter(CustomWorkload.class::isInstance)
                .map(workload -> new FinalOperations((CustomWorkload) workload)).toList();
        List<String> nodes = scenario.withClients(system.nodes());
        Optional<VanishingClients> vanishing = scenario.workloads(VanishingWorkload.class).findFirst()
                .map(workload -> new VanishingClients(workload, random.nextLong(), unanswered));
        connections = new SharedConnections(scenario.concurrency(), node -> system.connect(node, scenario.timeout()));
        for (int i = 0; i < scenario.concurrency(); i++) {
            int ofNode = i / nodes.size();
            clients.add(new ClientProcess(List.of(nodes.get(i % nodes.size())), recorder, ids,
                    node -> vanishing.map(some -> some.wrap(system.connect(node, scenario.timeout())))
                            .orElseGet(() -> connections.connect(node, ofNode)), this::completed));
        }
        if (scenario.followsLeader()) {
            var leader = new KnownLeader(nodes);
            clients.forEach(client -> client.follow(leader));
        }
        working = Set.copyOf(clients);
        List<ClientProcess> asked = List.copyOf(clients);
        List<ClientProcess> reading = LoadPlan.readsPerSecond(scenario) == 0 ? List.of()
                : nodes.stream().map(node -> client(List.of(node), system, recorder, ids)).toList();
        List<ClientProcess> roaming = Stream.generate(() -> client(nodes, system, recorder, ids))
                .limit(LoadPlan.sessions(scenario).map(SessionsWorkload::clients).orElse(0)).toList();
        clients.addAll(reading);
        clients.addAll(roaming);
        gauge = new DriverGauge(asked.size(), !scenario.openLoop());
        startNanos = System.nanoTime();
        this.plan = new LoadPlan<>(scenario, new LoadPlan.Clients<>(asked, reading, roaming), system::answers, system::answers, random, startNanos);
        system.capability(Shapes.class).ifPresent(accepted -> {
            plan.decorate(plain -> ShapedGenerator.around(plain, scenario, accepted, random));
            plan.decorate(inner -> ScriptedGenerator.around(inner, scenario, accepted, random));
        });
        surges = system.capability(Surges.class).orElseGet(Surges::new);
        openLoop = !scenario.openLoop() ? null : new OpenLoop<>(scenario, nodes, plan, ClientProcess::node,
                new Attempts(new OpenLoopNotes(recorder, ids.next(), asked.size(), progress::notice)), random);
    }

    /** Carries out the decisions of the open loop. */
    private final class Attempts implements OpenLoop.Driver<ClientProcess> {
        private final OpenLoopNotes notes;

        Attempts(OpenLoopNotes notes) {
            this.notes = notes;
        }

        @Override
        public void send(LoadPlan.Order<ClientProcess> order, Attempt attempt) {
            progress.invoked(1);
            worked += !steered && attempt.number() == 1 && attempt.surge() == null ? 1 : 0;
            long handedNanos = System.nanoTime();
            order.client().perform(order.operation(), attempt, () -> {
                // A client's thread that waits for a processor is a delay of Minos, and not of the store.
                if (System.nanoTime() - handedNanos >= OpenLoop.STALL_MIN.toNanos()) {
                    news.add(() -> Objects.requireNonNull(openLoop).noteLateness(handedNanos, System.nanoTime()));
                }
            });
        }

        @Override
        public void reject(String node, Operation operation, Attempt attempt, CallError error) {
            progress.invoked(1);
            notes.reject(node, operation, attempt, error);
            progress.completed(new Outcome.Fail<>(error));
        }

        @Override
        public void stall(long nanos) {
            notes.stall(nanos, arrivals().orElseThrow().lateMillisMax());
        }
    }

    private ClientProcess client(List<String> nodes, SystemUnderTest system, Recorder recorder, ProcessIds ids) {
        return new ClientProcess(nodes, recorder, ids, node -> system.connect(node, scenario.timeout()), this::completed);
    }

    /** Lets episodes set the rate from now on. */
    void follow(SteeredClients episodes) {
        steering = episodes;
        episodes.readWith(node -> news.add(() -> plan.readAt(node, System.nanoTime())));
    }

    /** Continues the load for a second, and returns when every operation has ended. */
    void resume() throws InterruptedException {
        workUntil(System.nanoTime() + RESUMED.toNanos(), () -> false);
        finish();
    }

    /** As {@link TimedLoad#favour}. */
    void favour(Set<String> kinds) {
        List<WorkloadDefinition> sharing = scenario.sharingWorkloads().toList();
        plan.setShares(sharing.stream().collect(Collectors.toMap(WorkloadDefinition::prefix,
                workload -> kinds.contains(workload.kind()) ? sharing.size() : 1)));
    }

    void workUntil(long end, BooleanSupplier isOver) throws InterruptedException {
        for (long now = System.nanoTime(); now - end < 0 && failure == null && !isOver.getAsBoolean(); now = System.nanoTime()) {
            if (steering != null) steer(steering.rate(), now);
            Optional<LoadPlan.Order<ClientProcess>> order = plan.next(now);
            if (order.isPresent()) {
                progress.invoked(1);
                worked += !steered && working.contains(order.get().client()) ? 1 : 0;
                order.get().client().perform(order.get().operation());
            } else if (openLoop == null) {
                take(Math.min(Math.min(end, plan.nextDueNanos()) - now, ASK_NANOS));
            } else {
                step(openLoop, end);
            }
        }
    }

    /** Completions come first, so that no request is rejected for want of a client that is in fact free. */
    private void step(OpenLoop<ClientProcess> loop, long endNanos) throws InterruptedException {
        takeAll(news.poll());
        long nowNanos = System.nanoTime();
        loop.follow(steering == null ? scenario.rate() : steering.rate().orElse(scenario.rate()), surges.inForce(),
                nowNanos);
        if (!loop.step(nowNanos)) {
            long dueNanos = Math.min(endNanos, Math.min(plan.nextDueNanos(), loop.nextDueNanos()));
            take(Math.min(dueNanos - nowNanos, ASK_NANOS));
        }
    }

    /** Pauses and bursts do not count for the rate that was reached. */
    private void steer(OptionalDouble rate, long nowNanos) {
        steeredNanos += steered ? nowNanos - askedNanos : 0;
        askedNanos = nowNanos;
        steered = rate.isPresent();
        progress.reported().ease(steered && rate.getAsDouble() <= RoundSeries.EASED_RATE);
        plan.setRate(rate.orElse(scenario.rate()), nowNanos);
    }

    /** Takes completions: waits for the first, then all that are there. */
    private void take(long waitNanos) throws InterruptedException {
        takeAll(news.poll(Math.max(1, waitNanos), TimeUnit.NANOSECONDS));
    }

    private void takeAll(@Nullable Runnable first) {
        for (Runnable next = first; next != null; next = news.poll()) {
            next.run();
        }
    }

    private void completed(ClientProcess.Completion completion) {
        news.add(() -> accept(completion));
    }

    private void accept(ClientProcess.Completion completion) {
        Outcome<Answer> outcome = completion.outcome();
        if (outcome == null) {
            failure = completion.failure();
            return;
        }
        progress.completed(outcome);
        if (steering != null && outcome instanceof Outcome.Ok) steering.acknowledged(completion.operation().asked());
        if (!(outcome instanceof Outcome.Fail)) {
            finalOperations.forEach(finals ->
                    finals.observe(outcome.success().map(Answer::told).orElseGet(completion.operation()::asked)));
        }
        if (working.contains(completion.by())) {
            gauge.ended(completion.nanos(), outcome);
        }
        plan.ended(completion.by(), completion.operation(), outcome, System.nanoTime());
        if (openLoop != null) openLoop.ended(completion.by(), completion.operation(), outcome, System.nanoTime());
    }

    void finish() throws InterruptedException {
        if (openLoop != null) openLoop.follow(0, List.of(), System.nanoTime());
        Deadline deadline = Deadline.after(scenario.timeout().plus(OUTSTANDING_WITHIN));
        while (plan.underWay() > 0 && failure == null) {
            if (deadline.hasPassed()) {
                throw new IllegalStateException(plan.underWay() + " operations never ended");
            }
            take(TimeUnit.MILLISECONDS.toNanos(100));
        }
        if (failure != null) {
            throw new IllegalStateException("a client process failed: " + failure.getMessage(), failure);
        }
    }

    /** Closes all connections after {@link #finish}. Each client connects again with its next request. */
    void hangUp() {
        clients.forEach(ClientProcess::hangUp);
        connections.close();
    }

    /** Returns how many requests the clients that share the load have sent. */
    long sent() {
        return worked;
    }

    UnansweredRequests unanswered() {
        return unanswered;
    }

    List<FinalOperations> finalOperations() {
        return finalOperations;
    }

    /** As {@link LoadPlan#audits}. */
    List<Audit> audits() {
        return plan.audits();
    }

    /** As {@link LoadPlan#leaseEnds}. */
    Optional<Duration> leaseEnds() {
        return plan.leaseEnds(System.nanoTime());
    }

    /** Operations a second that the clients came to, of those that the scenario asks for, and how busy they were; so far. To be asked once. */
    ObjectNode rate() {
        ObjectNode rate = JsonNodeFactory.instance.objectNode().put("reached", Math.round(worked * 1e10 / (System.nanoTime() - startNanos - steeredNanos)) / 10.0);
        gauge.tell(rate);
        arrivals().ifPresent(account -> account.writeTo(rate));
        return rate;
    }

    /** Returns what has become of the arrivals so far; empty for a closed loop. */
    Optional<ArrivalAccount> arrivals() {
        return Optional.ofNullable(openLoop).map(OpenLoop::account);
    }

    @Override
    public void close() {
        clients.forEach(ClientProcess::close);
        connections.close();
    }
}

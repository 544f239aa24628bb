package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.Value;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.shape.Shapes;
import io.minos.checker.workload.shape.draw.ShapedPrefix;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.WatchEnd;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.scenarios.cluster.program.InMemoryAdapter.Bug;
import io.minos.scenarios.run.load.FinalReads;
import io.minos.scenarios.run.load.LoadPlan;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.shape.RunShapes;
import io.minos.scenarios.scenario.shape.ScriptedGenerator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run of a scenario against an {@link InMemoryAdapter}, in virtual time, with the phases of a real run. */
public final class InMemoryRun implements Recorder {
    private static final long MILLI = 1_000_000;
    private static final List<String> NODES = List.of("n1", "n2");
    private static final Set<String> SPEAKS = Set.of(
            "lin-kv", "txn-rw-register", "txn-list-append", "delete", "bank", "counter", "watch", "lease", "lock");

    private record Due(long nanos, long number, Runnable what) {}

    private final PriorityQueue<Due> agenda =
            new PriorityQueue<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::number));
    private final List<Event> events = new ArrayList<>();
    private final Written written = new Written();
    private final Scenario scenario;
    private final Bug bug;
    private final InMemoryAdapter store;
    private final SplittableRandom random;
    private Shapes accepted = Shapes.NONE;
    private boolean guards;
    private boolean timeouts;
    private long now;
    private long numbers;

    /** @param yaml the fields of a scenario, without its name */
    InMemoryRun(String yaml, Bug bug, long seed) {
        this.scenario = ScenarioFile.parse("test", "name: test\nrate: 100\n" + yaml);
        this.bug = bug;
        this.store = new InMemoryAdapter(bug, () -> now);
        this.random = new SplittableRandom(seed);
    }

    /** Returns the history of a correct store that answers every request. */
    public static History correct(String yaml) {
        return new InMemoryRun(yaml, Bug.NONE, 1).play(Guarantees.UNSTATED);
    }

    /** Gives the store guarded transactions, so that Minos builds the objects from keys. */
    InMemoryRun withGuards(boolean supported) {
        guards = supported;
        return this;
    }

    /** Adds the scripts of these shapes to the load. */
    InMemoryRun withScripts(Shapes shapes) {
        accepted = shapes;
        return this;
    }

    /** Lets one request in fifty time out; half of these take effect later. */
    InMemoryRun withTimeouts() {
        timeouts = true;
        return this;
    }

    /** Records a fault of n1 that is never healed, and does nothing to the store. */
    InMemoryRun withFault(String kind, long atMillis) {
        ObjectNode fault = JsonNodeFactory.instance.objectNode().put("id", "f1").put("kind", kind);
        fault.putArray("target").add("n1");
        after(atMillis, () -> record(Event.RUNNER, null, Event.Type.INFO, F.FAULT_INJECT, fault, null, null));
        return this;
    }

    History play(Guarantees guarantees) {
        ObjectNode run =
                JsonNodeFactory.instance.objectNode().put("target", "test").put("concurrency", 4);
        NODES.forEach(run.putArray("nodes")::add);
        List.of("revision", "serializable-reads", "durability").forEach(run.putArray("notJudged")::add);
        scenario.tellJudge(run);
        if (!accepted.equals(Shapes.NONE)) RunShapes.describe(scenario, accepted, run);
        guarantees.writeTo(run);
        record(Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null);
        phase("load");
        List<WatchedStream> watches = scenario.workloads(WatchWorkload.class)
                .flatMap(any -> NODES.stream())
                .flatMap(node -> Stream.concat(
                                scenario.writtenPrefixes().stream(),
                                ScriptedGenerator.watched(scenario, accepted).map(ShapedPrefix::text).stream())
                        .map(prefix -> watch(node, prefix)))
                .toList();
        load();
        phase("final");
        now += 12_000 * MILLI;
        for (FinalReads.FinalRead read : FinalReads.of(NODES, scenario.writtenPrefixes())) {
            new RecordedStore(
                            this,
                            operation -> CompletableFuture.completedFuture(perform(read.node(), operation)),
                            read.node())
                    .perform("p" + numbers++, read.operation());
        }
        watches.forEach(WatchedStream::close);
        return History.of(events);
    }

    private void phase(String name) {
        record(
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.PHASE,
                JsonNodeFactory.instance.objectNode().put("name", name),
                null,
                null);
    }

    private boolean supports(String f) {
        return guards && f.equals(F.GUARDED_TXN) || Requests.supports(SPEAKS, f);
    }

    private void load() {
        var plan = new LoadPlan<>(
                scenario,
                new LoadPlan.Clients<>(List.of(0, 1, 2, 3), List.of(), List.of()),
                this::supports,
                operation -> supports(operation.f()) && Requests.hasMessage(operation.asked(), written),
                random.split(),
                0);
        plan.decorate(plain -> ScriptedGenerator.around(plain, scenario, accepted, random));
        for (; now < scenario.duration().toNanos() || !agenda.isEmpty(); now += MILLI) {
            while (!agenda.isEmpty() && agenda.peek().nanos() <= now) {
                agenda.remove().what().run();
            }
            (now < scenario.duration().toNanos() ? plan.next(now) : Optional.<LoadPlan.Order<Integer>>empty())
                    .ifPresent(order -> {
                        String node = NODES.get(order.client() % NODES.size());
                        new RecordedStore(this, operation -> send(node, operation), node)
                                .perform("p" + numbers++, order.operation())
                                .thenAccept(outcome -> plan.ended(order.client(), order.operation(), outcome, now));
                    });
        }
    }

    private void after(long millis, Runnable what) {
        agenda.add(new Due(now + millis * MILLI, numbers++, what));
    }

    private CompletableFuture<Outcome<Answer>> send(String node, Operation operation) {
        var response = new CompletableFuture<Outcome<Answer>>();
        boolean late = timeouts && random.nextInt(50) == 0;
        if (late) {
            after(100, () -> response.complete(Outcome.of(new CallError("timeout", operation.readOnly(), ""))));
        }
        if (!late || random.nextBoolean()) {
            after(late ? 300 : random.nextInt(15), () -> {
                Outcome<Answer> outcome = perform(node, operation);
                after(random.nextInt(15), () -> response.complete(outcome));
            });
        }
        return response;
    }

    private Outcome<Answer> perform(String node, Operation operation) {
        Requests requests = new Requests(store.at(node, event -> {}), SPEAKS, written);
        try {
            if (!(operation.asked() instanceof Action.Txn txn) || txn.guards().isEmpty()) {
                return Outcome.ok(new Answer(requests.told(operation)));
            }
            List<Action.Micro> reads =
                    ((Action.Txn) requests.told(Operation.request(new Action.Txn(txn.branch(false))))).micros();
            boolean hold = bug == Bug.IGNORES_GUARDS
                    || txn.guards().stream()
                            .allMatch(guard -> reads.stream()
                                    .anyMatch(read -> read.key().equals(guard.key())
                                            && guard.holds(((Action.Micro.Read) read).seen())));
            Action performed = requests.told(Operation.request(new Action.Txn(txn.branch(hold))));
            return Outcome.ok(new Answer(txn.response(hold, ((Action.Txn) performed).micros())));
        } catch (Unanswered e) {
            return Outcome.of(e.error());
        }
    }

    private WatchedStream watch(String node, String prefix) {
        Store watching = new Store() {
            @Override
            public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
                return send(node, operation);
            }

            @Override
            public WatchedStream watch(String name, WatchSpec spec, WatchSink sink) {
                var watch = new AdapterWatch(name, written, sink);
                try {
                    watch.begin(store.at(node, watch::received), spec.prefix());
                } catch (Unanswered e) {
                    throw new AssertionError(e);
                }
                return () -> sink.end(new WatchEnd.Closed());
            }
        };
        return new RecordedStore(this, watching, node)
                .watch("p" + numbers++, "w" + numbers, new WatchSpec(prefix, 0, true), new WatchSink() {
                    @Override
                    public void response(WatchStream.Message response, Event.Facts facts) {}

                    @Override
                    public void end(WatchEnd end) {}
                });
    }

    @Override
    public Event record(
            String process,
            @Nullable String node,
            Event.Type type,
            String f,
            @Nullable Value value,
            @Nullable String error,
            Event.@Nullable Facts facts) {
        events.add(new Event(events.size(), now, process, node, type, f, value, error, facts));
        return events.get(events.size() - 1);
    }
}

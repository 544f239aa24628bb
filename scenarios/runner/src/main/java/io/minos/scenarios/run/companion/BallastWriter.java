package io.minos.scenarios.run.companion;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.rule.durability.BallastWorkload;
import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import io.minos.checker.workload.shape.draw.ShapeDraw;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.load.LoadPlan;
import io.minos.scenarios.run.recovery.Concurrently;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.shape.RunShapes;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes the ballast. Each key has one writer, which leaves it alone after a request that did not succeed. */
public final class BallastWriter {
    private static final int WRITERS_MAX = 16;
    private static final int ERRORS_MAX = 10;
    private static final int REPEATED_ONE_IN = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final BallastWorkload ballast;
    private final SystemUnderTest system;
    private final Supplier<RecordedStore> connect;
    private final ProcessIds ids;
    private final long pauseMillis;
    private final ShapeDraw shapes;
    private final Set<Integer> abandoned = new HashSet<>();
    private @Nullable RecordedStore client;
    private String process = "";

    private BallastWriter(
            BallastWorkload ballast,
            SystemUnderTest system,
            Supplier<RecordedStore> connect,
            ProcessIds ids,
            long pauseMillis,
            ShapeDraw shapes) {
        this.shapes = shapes;
        this.ballast = ballast;
        this.system = system;
        this.connect = connect;
        this.ids = ids;
        this.pauseMillis = pauseMillis;
    }

    /** An existing cluster gets no more requests per second than the scenario's load sends. */
    public static void write(
            BallastWorkload ballast, Scenario scenario, SystemUnderTest system, Recorder recorder, ProcessIds ids) {
        int count = Math.min(WRITERS_MAX, scenario.concurrency());
        long pauseMillis = scenario.cluster().target().endpoints().isEmpty()
                ? 0
                : (long) Math.ceil(1_000.0 * count / scenario.rate());
        // So many keys meet every form, whatever the seed. The ballast has its own size of values.
        Shapes sent = RunShapes.of(scenario, system.capability(Shapes.class).orElse(Shapes.NONE));
        var shapes = new ShapeDraw(new Shapes(sent.kinds(), 0, sent.keyBytes()), new SplittableRandom(0));
        Concurrently.Task writer = first -> {
            String node = system.nodes().get(first % system.nodes().size());
            new BallastWriter(
                            ballast,
                            system,
                            () -> new RecordedStore(recorder, system.connect(node, TIMEOUT), node),
                            ids,
                            pauseMillis,
                            shapes)
                    .writeKeys(first, count);
        };
        try {
            Concurrently.run("ballast", count, writer);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The first wait of the load ends the run.
        }
    }

    /** Earlier keys are changed between the new ones, so that the versions of a key lie far apart in a log. */
    private void writeKeys(int first, int stride) throws InterruptedException {
        Deadline deadline = Deadline.after(ballast.within());
        Map<Integer, Action> repeats = new HashMap<>(); // By the step that changes their key.
        try {
            for (int i = 0;
                    first + i * stride < ballast.keys() && abandoned.size() < ERRORS_MAX && !deadline.hasPassed();
                    i++) {
                Action original = put(first + i * stride, 0);
                if (shapes.draws(Shape.REPEATED_VALUES) && (first + i) % REPEATED_ONE_IN == 0) {
                    repeats.put(2 * i + 1, original);
                }
                int earlier = first + i / 2 * stride;
                // Of eight earlier keys, two are overwritten, two deleted, and one is deleted and written again.
                if (Set.of(3, 7, 11).contains(i % 16) && system.answers(F.DELETE)) {
                    send(earlier, shapes.shaped(new Action.Delete(ballast.key(earlier)), ballast, false));
                }
                if (Set.of(5, 11, 15).contains(i % 16)) {
                    put(earlier, 1);
                }
                if (repeats.containsKey(i)) send(earlier, repeats.remove(i));
            }
        } finally {
            hangUp();
        }
    }

    /** The padding is random, so that compression does not undo it and no part of a value resembles another. */
    private Action put(int key, int version) throws InterruptedException {
        long number = 2L * key + version;
        var value = new StringBuilder("b" + number);
        new SplittableRandom(number)
                .ints(Math.max(0, ballast.valueBytes() - value.length()), 'a', 'z' + 1)
                .forEach(value::appendCodePoint);
        Action write = shapes.shaped(new Action.Write(ballast.key(key), value.toString()), ballast, false);
        send(key, write);
        return write;
    }

    private void send(int key, Action request) throws InterruptedException {
        if (abandoned.contains(key)) return;
        if (client == null || client.lostSession()) {
            hangUp();
            client = connect.get();
            client.keepSession();
            process = ids.next();
        }
        Outcome<Answer> outcome =
                client.perform(process, Operation.request(request)).join();
        if (outcome.success().isEmpty()) {
            abandoned.add(key);
            hangUp();
        }
        Thread.sleep(pauseMillis + LoadPlan.rest(outcome).toMillis());
    }

    private void hangUp() {
        if (client != null) client.disconnect();
        client = null;
    }
}

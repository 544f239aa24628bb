package io.minos.scenarios.run.ageing;

import io.minos.checker.check.facts.AgedStore;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.workload.shape.ValueEncoding;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.load.LoadPlan;
import io.minos.scenarios.run.recovery.Concurrently;
import io.minos.scenarios.run.recovery.FinalState;
import io.minos.scenarios.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the old keys. Each range has one writer, so the requests for a key never overlap. The keys retire
 * in four rounds, so that their last values lie in files of every age, above values that were overwritten or deleted.
 * A history names a large value in a few bytes, so the volume costs the checks little.
 */
final class OldKeyWriter {
    static final int ROUNDS = 4;

    private static final int KEYS_A_ROUND = 8;
    private static final int KEYS_A_RANGE = ROUNDS * KEYS_A_ROUND;
    /** Of the keys that retire together, these end otherwise than with a large value. */
    private static final int DELETED = 3;

    private static final int SMALL = 5;
    private static final int WRITTEN_AGAIN = 7;
    /** A range is read in one response, which must stay below the usual limit of 1 MiB. */
    private static final long LIVE_BYTES_MAX = 6L << 20;
    /** A node's files take two or three times what was written, and the load needs room too. */
    private static final int DISK_PER_WRITTEN_BYTE = 48;

    private static final int DISK_PER_LIVE_BYTE = 160;
    private static final int VALUE_BYTES_MAX = 64 << 10;
    /** A store that declares no size gets no larger values than a ballast may have. */
    private static final List<Integer> SMALLER_SIZES = List.of(16_000, 1_000, 100);

    private static final int WRITES_A_ROUND_MAX = 1_024;
    private static final int SMALL_WRITES_A_ROUND = 320;
    private static final Duration ROUND_WITHIN = Duration.ofMillis(1_500);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int ERRORS_MAX = 4;
    private static final long REST_MILLIS = 50;

    private final Scenario scenario;
    private final SystemUnderTest system;
    private final OldKeys keys;
    private final Recorder recorder;
    private final ProcessIds ids;
    private final AtomicLong numbers;

    /** @param recorder tells {@code keys} of every event */
    OldKeyWriter(Scenario scenario, SystemUnderTest system, OldKeys keys, Recorder recorder, ProcessIds ids) {
        this.scenario = scenario;
        this.system = system;
        this.keys = keys;
        this.recorder = recorder;
        this.ids = ids;
        numbers = new AtomicLong(keys.unusedNumber());
    }

    static boolean isLargest(int valueBytes) {
        return valueBytes == VALUE_BYTES_MAX;
    }

    private String value(int bytes) {
        return "b" + numbers.getAndIncrement() + (bytes == 0 ? "" : "~" + bytes + "B");
    }

    private String node(int range) {
        return system.nodes().get(range % system.nodes().size());
    }

    /** Returns the sizes of values to try, the largest first. A store that declares none has declared 0. */
    static List<Integer> sizes(int declared) {
        int largest = Math.min(VALUE_BYTES_MAX, declared);
        return Stream.concat(
                        Stream.of(largest).filter(size -> size > 0),
                        SMALLER_SIZES.stream().filter(size -> largest == 0 || size < largest))
                .toList();
    }

    /** Writes a value of this size to an old key. */
    boolean takes(int range, int bytes) throws InterruptedException {
        try (var writer = new RangeWriter(range)) {
            return writer.send(new Action.Write(writer.key(0), value(bytes)));
        }
    }

    /** Writes a value of this size and reads it, outside the history. */
    boolean returnsIntact(int bytes) throws InterruptedException {
        String value = "b0~" + bytes + "B";
        Outcome<Answer> written = ask(node(0), Operation.request(new Action.Write(OldKeys.probeKey(), value)));
        if (written.success().map(answer -> answer.facts().revision() != 0).orElse(system.answers(F.COMPACT))) {
            OldKeys.recordProbe(recorder);
        }
        return written.success().isPresent()
                && until(
                        scenario.promises().waitBeforeFinalReads(),
                        () -> ask(node(0), Operation.request(new Action.Read(OldKeys.probeKey())))
                                .success()
                                .filter(answer -> answer.told() instanceof Action.Read read
                                        && read.seen() != null
                                        && value.equals(read.seen().value()))
                                .isPresent());
    }

    /** Overwrites the keys that have not retired yet, and gives those of this round their last state. */
    void writeRound(int round, int valueBytes) throws InterruptedException {
        long bytes = scenario.cluster().diskBytes() / DISK_PER_WRITTEN_BYTE / ROUNDS;
        long writes = Math.min(
                        isLargest(valueBytes) ? WRITES_A_ROUND_MAX : SMALL_WRITES_A_ROUND,
                        bytes / Math.max(1, valueBytes))
                / AgedStore.RANGES.size();
        long live = Math.min(LIVE_BYTES_MAX, scenario.cluster().diskBytes() / DISK_PER_LIVE_BYTE);
        long large = Math.min(KEYS_A_ROUND - 3, live / Math.max(1, valueBytes) / AgedStore.RANGES.size() / ROUNDS);
        Deadline deadline = Deadline.after(ROUND_WITHIN);
        int first = round * KEYS_A_ROUND;
        inEachRange(writer -> {
            // Those that end deleted or small come first, so that a large value lies beneath them.
            for (int i = 0; i < writes - large && !deadline.hasPassed(); i++) {
                int key = first + (i < 3 ? DELETED + 2 * i : 5 * i % (KEYS_A_RANGE - first));
                writer.send(new Action.Write(writer.key(key), value(valueBytes)));
            }
            long largeLeft = large;
            for (int i = 0; i < KEYS_A_ROUND; i++) {
                String key = writer.key(first + i);
                boolean deletes = (i == DELETED || i == WRITTEN_AGAIN) && system.answers(F.DELETE);
                if (deletes) writer.send(new Action.Delete(key));
                boolean isLarge = i != DELETED && i != SMALL && i != WRITTEN_AGAIN && largeLeft-- > 0;
                if (i != DELETED || !deletes) writer.send(new Action.Write(key, value(isLarge ? valueBytes : 0)));
            }
        });
    }

    /** Deletes or overwrites most large values, which then lie beneath fresh changes while the faults strike. */
    void dropLargeValues() throws InterruptedException {
        inEachRange(writer -> {
            for (int i = 1; i < KEYS_A_RANGE; i++) {
                String key = writer.key(i);
                if (keys.value(key).flatMap(ValueEncoding::formOf).isEmpty()) continue;
                writer.send(
                        i % 2 == 0 && system.answers(F.DELETE)
                                ? new Action.Delete(key)
                                : new Action.Write(key, value(0)));
            }
        });
    }

    /** Has a store with revisions forget those before a write. Others compact their files of their own accord. */
    void compact() throws InterruptedException {
        if (!system.answers(Operation.request(new Action.Compact(1)))) return;
        try (var writer = new RangeWriter(0)) {
            if (writer.send(new Action.Write(writer.key(KEYS_A_RANGE), value(0))) && writer.revision > 0) {
                writer.send(new Action.Compact(writer.revision, true));
            }
        }
    }

    /** Returns whether every node answers a read in time. The reads change nothing, and stay out of the history. */
    boolean awaitService(Duration within) throws InterruptedException {
        long deadline = System.nanoTime() + within.toNanos();
        for (String node : system.nodes()) {
            if (!until(
                            Duration.ofNanos(deadline - System.nanoTime()),
                            () -> system.isCrashed(node)
                                    || ask(node, anyRead()).success().isPresent())
                    || system.isCrashed(node)) {
                return false;
            }
        }
        return true;
    }

    private static Operation anyRead() {
        return Operation.request(new Action.Read(AgedStore.RANGES.get(0) + SMALL));
    }

    /**
     * Reads every old key outside the history, each range through one of the nodes.
     *
     * @return by node, the keys that it shows otherwise than they were left, or the ranges that it did not read
     */
    Map<String, List<String>> differences() throws InterruptedException {
        Map<String, List<String>> wrong = new ConcurrentSkipListMap<>();
        Concurrently.run(
                "old-keys",
                Math.min(AgedStore.RANGES.size(), Math.max(2, system.nodes().size())),
                reader -> {
                    int readers = Math.max(2, system.nodes().size());
                    for (int range = reader; range < AgedStore.RANGES.size() && wrong.isEmpty(); range += readers) {
                        List<String> found = differences(node(range), AgedStore.RANGES.get(range));
                        if (!found.isEmpty()) wrong.put(node(range), found);
                    }
                });
        return wrong;
    }

    private List<String> differences(String node, String range) throws InterruptedException {
        boolean mayLag = !scenario.promises().hasLinearizableReads();
        var found = new AtomicReference<>(List.of(range));
        until(TIMEOUT.plus(mayLag ? scenario.promises().settle() : Duration.ZERO), () -> {
            Optional<Answer> answer =
                    ask(node, new Operation.FinalRead(range, false)).success();
            answer.ifPresent(read -> found.set(keys.differences(range, FinalState.kvs(read.told()))));
            return (answer.isPresent() && (!mayLag || List.of().equals(found.get()))) || system.isCrashed(node);
        });
        return Objects.requireNonNull(found.get());
    }

    private Outcome<Answer> ask(String node, Operation operation) {
        Store client = system.connectDirectly(node, TIMEOUT);
        try {
            return client.perform(operation).join();
        } finally {
            client.disconnect();
        }
    }

    private static boolean until(Duration within, BooleanSupplier holds) throws InterruptedException {
        Deadline deadline = Deadline.after(within);
        while (!holds.getAsBoolean()) {
            if (deadline.hasPassed()) return false;
            Thread.sleep(REST_MILLIS);
        }
        return true;
    }

    private interface RangeTask {
        void run(RangeWriter writer) throws InterruptedException;
    }

    private void inEachRange(RangeTask task) throws InterruptedException {
        Concurrently.run("old-keys", AgedStore.RANGES.size(), range -> {
            try (var writer = new RangeWriter(range)) {
                task.run(writer);
            }
        });
    }

    /** One session. It leaves a key alone after an indeterminate request, and ends after a few errors. */
    private final class RangeWriter implements AutoCloseable {
        private final int range;
        private @Nullable Store client;
        private String process = "";
        private int errors;
        private long revision;

        RangeWriter(int range) {
            this.range = range;
        }

        String key(int number) {
            return AgedStore.RANGES.get(range) + number;
        }

        boolean send(Action request) throws InterruptedException {
            if (errors >= ERRORS_MAX || keys.isUncertain(request.firstKey())) return false;
            Outcome<Answer> outcome = new RecordedStore(recorder, connected(), node(range))
                    .perform(process, Operation.request(request))
                    .join();
            outcome.success().ifPresent(answer -> revision = answer.facts().revision());
            if (outcome.success().isEmpty()) {
                errors++;
                close();
                Thread.sleep(LoadPlan.rest(outcome).toMillis());
            }
            return outcome.success().isPresent();
        }

        /** The first request may fail on a connection to a node's earlier life, so it is a read. */
        private Store connected() {
            if (client != null && !client.lostSession()) return client;
            close();
            Store fresh = system.connectDirectly(node(range), TIMEOUT);
            fresh.keepSession();
            fresh.perform(anyRead()).join();
            process = ids.next();
            client = fresh;
            return fresh;
        }

        @Override
        public void close() {
            if (client != null) client.disconnect();
            client = null;
        }
    }
}

package io.minos.scenarios.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Writes the history of a right etcd under concurrent processes, in the format of histories, line by line: each operation
 * takes effect at one moment between its call and its answer. A few stay without an answer, of which one in two takes effect,
 * perhaps much later. Nothing grows with the number of operations but the file.
 */
final class EtcdLoad implements Closeable {
    private static final int PROCESSES = 20;
    private static final int KEYS = 10_000;
    private static final int KEYS_A_PREFIX = 10;
    private static final int PERCENT_LATE = 2;
    private static final ObjectWriter JSON = new ObjectMapper().writerFor(Event.class).without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE).withRootValueSeparator("\n");

    /** @param kind one of the {@link F} operations */
    private static final class Call {
        private final int process;
        private final String kind;
        private final int key;
        private int otherKey;
        private @Nullable String expect;
        private String value = "";
        private boolean unknown;
        private boolean done;
        private long revision;
        private boolean succeeded;
        private Seen seen = Seen.MISSING;
        private List<Kv> range = List.of();

        private Call(int process, String kind, int key) {
            this.process = process;
            this.kind = kind;
            this.key = key;
        }
    }

    private final SplittableRandom random;
    private final SequenceWriter events;
    /** What is under each key; null: nothing. */
    private final @Nullable Kv[] entries = new Kv[KEYS];
    private final @Nullable Call[] running = new Call[PROCESSES];
    private final int[] processes = new int[PROCESSES];
    private final ArrayDeque<Call> late = new ArrayDeque<>();
    private long index;
    private long time;
    private long revision = 1;
    private long values;
    private int nextProcess;

    private EtcdLoad(Path file, long seed) throws IOException {
        random = new SplittableRandom(seed);
        events = JSON.writeValues(new BufferedOutputStream(Files.newOutputStream(file), 1 << 16));
        for (int place = 0; place < PROCESSES; place++) processes[place] = nextProcess++;
    }

    /** @param unknown how many operations have no answer, evenly spread */
    static void write(Path file, int operations, int unknown, long seed) throws IOException {
        try (EtcdLoad load = new EtcdLoad(file, seed)) {
            load.run(operations, unknown);
        }
    }

    private void run(int operations, int unknown) throws IOException {
        time += 1 + random.nextInt(20_000);
        events.write(new Event(index++, time, Event.RUNNER, null, Event.Type.INFO, F.RUN, JsonNodeFactory.instance.objectNode().put("historyVersion", 1), null, null));
        int every = unknown == 0 ? Integer.MAX_VALUE : Math.max(1, operations / unknown);
        for (int begun = 0; begun < operations; ) {
            int place = random.nextInt(PROCESSES);
            if (running[place] == null) begin(place, begun++ % every == every / 2);
            else advance(place);
            if (!late.isEmpty() && random.nextInt(100) < PERCENT_LATE) takeEffect(late.poll());
        }
        for (int place = 0; place < PROCESSES; place++) while (running[place] != null) advance(place);
    }

    private void begin(int place, boolean unknown) throws IOException {
        int luck = random.nextInt(100);
        // A read that gets no answer leaves nothing to place.
        String kind = luck < 45 && !unknown ? F.READ : luck < 75 ? F.WRITE : luck < 85 ? F.CAS : luck < 90 ? F.DELETE : luck < 99 || unknown ? F.TXN : F.RANGE;
        Call call = new Call(processes[place], kind, random.nextInt(KEYS));
        call.unknown = unknown;
        call.value = "v" + values++;
        call.otherKey = (call.key + 1 + random.nextInt(KEYS - 1)) % KEYS;
        call.expect = new Seen(entries[call.key]).value();
        running[place] = call;
        line(call, Event.Type.INVOKE);
    }

    private void advance(int place) throws IOException {
        Call call = running[place];
        if (call == null) return;
        if (!call.done) {
            if (!call.unknown) takeEffect(call);
            else if (random.nextBoolean()) late.add(call);
            call.done = true;
            return;
        }
        line(call, call.unknown ? Event.Type.INFO : Event.Type.OK);
        if (call.unknown) processes[place] = nextProcess++;
        running[place] = null;
    }

    private void takeEffect(Call call) {
        call.seen = new Seen(entries[call.key]);
        switch (call.kind) {
            case F.WRITE -> put(call.key, call.value, ++revision);
            case F.CAS -> {
                call.succeeded = Objects.equals(call.seen.value(), call.expect);
                if (call.succeeded) put(call.key, call.value, ++revision);
            }
            case F.DELETE -> {
                if (!call.seen.missing()) revision++;
                entries[call.key] = null;
            }
            case F.TXN -> put(call.otherKey, call.value, ++revision);
            case F.RANGE -> {
                int first = call.key / KEYS_A_PREFIX * KEYS_A_PREFIX;
                call.range = Arrays.stream(entries, first, first + KEYS_A_PREFIX).filter(Objects::nonNull).toList();
            }
            default -> {}
        }
        call.revision = revision;
    }

    private void put(int key, String value, long at) {
        Kv before = entries[key];
        entries[key] = new Kv(name(key), value, before == null ? at : before.create(), at, before == null ? 1 : before.version() + 1, 0);
    }

    private static String name(int key) {
        return String.format(Locale.ROOT, "k/%04d", key);
    }

    private void line(Call call, Event.Type type) throws IOException {
        boolean ok = type == Event.Type.OK;
        time += 1 + random.nextInt(20_000);
        events.write(new Event(index++, time, Integer.toString(call.process), "n" + (1 + random.nextInt(3)), type, call.kind, action(call, ok),
                type == Event.Type.INFO ? "timeout" : null, ok ? new Event.Facts(call.revision, 2, "8e9e05c52164694d") : null));
    }

    /** @param ok with the answer */
    private static Action action(Call call, boolean ok) {
        String key = name(call.key);
        Seen seen = ok ? call.seen : null;
        return switch (call.kind) {
            case F.READ -> new Action.Read(key, false, seen);
            case F.WRITE -> new Action.Write(key, call.value, seen);
            case F.CAS -> new Action.Cas(key, call.expect, call.value, ok ? call.succeeded : null, call.succeeded ? null : seen);
            case F.DELETE -> new Action.Delete(key, ok ? (call.seen.missing() ? 0L : 1L) : null, seen);
            case F.TXN -> new Action.Txn(List.of(new Action.Micro.Read(key, seen), new Action.Micro.Write(name(call.otherKey), call.value)));
            default -> new Action.Range(key.substring(0, key.length() - 1), false, ok ? call.range : null, ok ? call.range.size() : 0);
        };
    }

    @Override
    public void close() throws IOException {
        events.close();
    }
}

package io.minos.junit.harness;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.Seen;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.junit.port.OpenCall;
import io.minos.scenarios.cluster.ProcessIds;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The processes of the history, as tests call. One does one thing at a time, and never comes back after an unknown outcome; so each call
 * takes one that is idle, or a new one, and likewise a connection. Thread-safe.
 */
final class Callers {
    private static final String RECORDED =
            "get and delete with a key, put with key and value, cas with key, expected value and new value";
    private static final long ENDED_WITHIN_SECONDS = 10;

    /** @param epoch that in which it was made */
    private record Connection(Store store, long epoch) {}

    private final Function<String, Store> connect;
    private final Recorder recorder;
    private final ProcessIds ids;
    private final Keys keys;
    private final ConcurrentLinkedDeque<String> idle = new ConcurrentLinkedDeque<>();
    private final Map<String, Deque<Connection>> idleConnections = new ConcurrentHashMap<>();
    /** Counts the events that may have broken a connection. */
    private final AtomicLong epoch = new AtomicLong();

    private final Phaser underWay = new Phaser(1);
    private boolean over;

    /** @param connect to a node, by its name */
    Callers(Function<String, Store> connect, Recorder recorder, ProcessIds ids, Keys keys) {
        this.connect = connect;
        this.recorder = recorder;
        this.ids = ids;
        this.keys = keys;
    }

    /** Asks this node once. */
    Outcome<Answer> ask(String node, String key, Operation operation) {
        keys.touch(key);
        String process = take();
        Deque<Connection> free = idleConnections.computeIfAbsent(node, any -> new ConcurrentLinkedDeque<>());
        Connection connection = takeConnection(free, node);
        Outcome<Answer> outcome = new RecordedStore(recorder, connection.store(), node)
                .perform(process, operation)
                .join();
        free.addFirst(connection);
        giveBack(process, !(outcome instanceof Outcome.Info));
        return outcome;
    }

    private Connection takeConnection(Deque<Connection> free, String node) {
        long now = epoch.get();
        for (Connection kept = free.pollFirst(); kept != null; kept = free.pollFirst()) {
            if (kept.epoch() == now) {
                return kept;
            }
            kept.store().disconnect();
        }
        return new Connection(connect.apply(node), now);
    }

    /** Takes each event of the history. A test's call after a heal must not fail on a connection from before it. */
    void observe(Event event) {
        if (event.f().equals(F.FAULT_HEALED) || event.f().equals(F.NODE_STATE)) {
            epoch.incrementAndGet();
        }
    }

    private String take() {
        underWay.register();
        return Optional.ofNullable(idle.pollFirst()).orElseGet(ids::next);
    }

    private void giveBack(String process, boolean known) {
        if (known) {
            idle.addFirst(process);
        }
        underWay.arriveAndDeregister();
    }

    /** A call of somebody else's client: which node it goes to, and how often it is sent, is not known. */
    OpenCall begin(String operation, List<String> arguments) {
        Action asked = asked(operation, arguments);
        keys.touch(arguments.get(0));
        String process = take();
        record(process, Event.Type.INVOKE, asked, null);
        return new OpenCall() {
            @Override
            public void answered(@Nullable Object result) {
                Action told;
                try {
                    told = told(asked, result);
                } catch (IllegalArgumentException e) {
                    failed(e);
                    throw e;
                }
                record(process, Event.Type.OK, told, null);
                giveBack(process, true);
            }

            @Override
            public void failed(Throwable why) {
                record(process, Event.Type.INFO, asked, why.getClass().getSimpleName());
                giveBack(process, false);
            }
        };
    }

    private synchronized void record(String process, Event.Type type, Action action, @Nullable String error) {
        if (!over) {
            recorder.record(process, null, type, action.f(), action, error, null);
        }
    }

    private static Action asked(String operation, List<String> arguments) {
        String call = operation + "/" + arguments.size();
        return switch (call) {
            case "get/1" -> new Action.Read(arguments.get(0), false, null);
            case "delete/1" -> new Action.Delete(arguments.get(0), null, null);
            case "put/2" -> new Action.Write(arguments.get(0), arguments.get(1), null);
            case "cas/3" -> new Action.Cas(arguments.get(0), arguments.get(1), arguments.get(2), null, null);
            default ->
                throw new IllegalArgumentException("\"" + operation + "\" with " + Quantity.of(arguments.size(), "text")
                        + " cannot be recorded; there are " + RECORDED);
        };
    }

    private static Action told(Action asked, @Nullable Object result) {
        if (asked instanceof Action.Read read) {
            return new Action.Read(
                    read.key(),
                    false,
                    seen(read.key(), result instanceof Optional<?> found ? found.orElse(null) : result));
        }
        if (asked instanceof Action.Cas cas) {
            if (result instanceof Boolean succeeded) {
                return new Action.Cas(cas.key(), cas.expect(), cas.value(), succeeded, null);
            }
            throw new IllegalArgumentException(
                    "a recorded cas returns whether it succeeded, as a Boolean, and not " + kind(result));
        }
        if (asked instanceof Action.Delete delete && result instanceof Boolean there) {
            return new Action.Delete(delete.key(), there ? 1L : 0L, null);
        }
        return asked;
    }

    private static Seen seen(String key, @Nullable Object value) {
        if (value == null) {
            return Seen.MISSING;
        }
        if (value instanceof String text) {
            return new Seen(new Kv(key, text, 0, 0, 0, 0));
        }
        throw new IllegalArgumentException(
                "a recorded get returns the value, as a String or an Optional of one, or null if the key is missing, and not "
                        + kind(value));
    }

    private static String kind(@Nullable Object result) {
        return result == null ? "null" : result.getClass().getSimpleName();
    }

    /** Returns when all calls have ended, or after a while: one that has not may still take effect, and an end that comes later is nobody's business. */
    void end() throws InterruptedException {
        try {
            underWay.awaitAdvanceInterruptibly(underWay.arrive(), ENDED_WITHIN_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            // the history has their beginnings
        }
        synchronized (this) {
            over = true;
        }
        for (Deque<Connection> free : idleConnections.values()) {
            Stream.generate(free::pollFirst)
                    .takeWhile(Objects::nonNull)
                    .forEach(kept -> kept.store().disconnect());
        }
    }
}

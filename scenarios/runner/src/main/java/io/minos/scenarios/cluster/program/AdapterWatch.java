package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Kv;
import io.minos.checker.history.WatchStream;
import io.minos.client.CallError;
import io.minos.client.WatchEnd;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchedStream;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.time.Duration;
import java.util.List;

/**
 * A watch through an adapter that does nothing else. After {@code watch_ok} the adapter prints an {@code event} for
 * each change, until it prints an error or Minos ends it.
 */
final class AdapterWatch implements WatchedStream {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Event.Facts NO_FACTS = new Event.Facts(0, 0, null);

    private final String name;
    private final Written written;
    private final WatchSink sink;
    private volatile boolean closed;

    AdapterWatch(String name, Written written, WatchSink sink) {
        this.name = name;
        this.written = written;
        this.sink = sink;
    }

    /** Returns when the stream has ended, and how. The adapter is of no more use then. */
    WatchEnd follow(Adapter adapter, String prefix, Duration timeout) {
        try {
            begin(Conversation.with(adapter, System.nanoTime() + timeout.toNanos()), prefix);
            while (!closed) {
                adapter.next(POLL).ifPresent(this::received);
            }
            return new WatchEnd.Closed();
        } catch (Unanswered e) {
            return new WatchEnd.Broken(e.error());
        } catch (HarnessFailure | IllegalArgumentException e) {
            return new WatchEnd.Broken(new CallError(WatchStream.MALFORMED, false, String.valueOf(e.getMessage())));
        }
    }

    void begin(Conversation adapter, String prefix) throws Unanswered {
        adapter.ask(Message.body("watch").put("prefix", prefix));
        sink.response(new WatchStream.Message(name, 0, true, false, 0, "", false, List.of()), NO_FACTS);
    }

    /** @throws IllegalArgumentException if it is no event */
    void received(ObjectNode body) {
        if (!body.path("type").asText().equals("event") || !body.path("key").isTextual() || !body.has("value")) {
            throw new IllegalArgumentException("printed " + body + ", which is not an event with a key and a value");
        }
        String key = body.get("key").asText();
        boolean deleted = body.get("value").isNull();
        var event = new WatchStream.WatchEvent(
                deleted, deleted ? new Kv(key, "") : written.told(key, body.get("value")), null);
        sink.response(new WatchStream.Message(name, 0, false, false, 0, "", false, List.of(event)), NO_FACTS);
    }

    @Override
    public void close() {
        closed = true;
    }
}

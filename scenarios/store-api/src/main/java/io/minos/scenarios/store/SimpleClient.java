package io.minos.scenarios.store;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import io.minos.checker.rule.response.Responses;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Turns operations into calls of a {@link SimpleStore}.
 *
 * @param written the keys that any client of the cluster has tried to write, if the store cannot list its keys
 */
record SimpleClient<C>(
        SimpleStore<C> store, BlockingConnections<C>.Session session, Set<String> written, Duration timeout)
        implements Store {
    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        return session.call(
                        timeout,
                        connection -> store.overrides("perform")
                                ? store.perform(connection, operation)
                                : new Answer(respond(connection, operation.asked())))
                .thenApply(outcome -> outcome instanceof Outcome.Ok<Answer> ok
                                && ok.value().told().getClass()
                                        != operation.asked().getClass()
                        ? Outcome.<Answer>of(new CallError(
                                Responses.MALFORMED,
                                false,
                                "answered " + ok.value().told().says()))
                        : outcome)
                .thenApply(outcome -> operation.readOnly() && outcome instanceof Outcome.Info<Answer> info
                        ? Outcome.of(new CallError(
                                info.error().name(), true, info.error().detail()))
                        : outcome);
    }

    private Action respond(C connection, Action request) throws Exception {
        if (request instanceof CustomAction custom) {
            return custom.answered(call(connection, custom));
        } else if (request instanceof Action.Read read) {
            String value = store.read(connection, read.key());
            return new Action.Read(
                    read.key(),
                    read.serializable(),
                    value == null ? Seen.MISSING : new Seen(new Kv(read.key(), value)));
        } else if (request instanceof Action.Write write) {
            if (!store.overrides("list")) {
                written.add(write.key());
            }
            store.write(connection, write.key(), write.value());
            return write;
        } else if (request instanceof Action.Cas cas && cas.expect() != null) {
            return new Action.Cas(
                    cas.key(),
                    cas.expect(),
                    cas.value(),
                    store.cas(connection, cas.key(), cas.expect(), cas.value()),
                    null);
        } else if (request instanceof Action.Delete delete) {
            store.delete(connection, delete.key());
            return delete;
        } else if (request instanceof Action.Range range) {
            List<Kv> found = new TreeMap<>(list(connection, range.prefix()))
                    .entrySet().stream()
                            .map(entry -> new Kv(entry.getKey(), entry.getValue()))
                            .toList();
            return new Action.Range(range.prefix(), range.serializable(), found, found.size());
        }
        throw new RefusedException("SimpleStore has no method for " + request.says());
    }

    @SuppressWarnings("unchecked") // A store implements the interfaces with its own type of connection.
    private @Nullable Object call(C connection, CustomAction request) throws Exception {
        String key = request.key();
        if (store instanceof LogStore && request.workload().equals("kafka")) {
            var logs = (LogStore<C>) store;
            return request.name().equals("send")
                    ? logs.send(connection, key, request.value().asText())
                    : logs.poll(connection, key, request.value().asLong()).stream()
                            .map(entry -> Arrays.asList(entry.getKey(), message(entry.getValue())))
                            .toList();
        } else if (store instanceof QueueStore
                && Set.of("total-queue", "fifo-queue").contains(request.workload())) {
            var queues = (QueueStore<C>) store;
            if (request.name().equals("dequeue")) return message(queues.dequeue(connection, key));
            queues.enqueue(connection, key, request.value().asText());
            return null;
        }
        return store.call(connection, request);
    }

    /** The workloads' plain messages are numbers. */
    private static @Nullable Object message(@Nullable String text) {
        return text != null && text.matches("0|-?[1-9]\\d{0,17}") ? Long.valueOf(text) : text;
    }

    /** A store without a listing is asked only for final reads, which need not be atomic. */
    private Map<String, String> list(C connection, String prefix) throws Exception {
        if (store.overrides("list")) {
            return store.list(connection, prefix);
        }
        List<String> keys =
                written.stream().filter(key -> key.startsWith(prefix)).toList();
        Map<String, String> found = new HashMap<>();
        // The history must not say that a node has answered which was never asked.
        for (String key : keys.isEmpty() ? List.of(prefix + "none") : keys) {
            Optional.ofNullable(store.read(connection, key)).ifPresent(value -> found.put(key, value));
        }
        return found;
    }

    @Override
    public boolean lostSession() {
        return session.hasLostConnection();
    }

    @Override
    public boolean abort() {
        return session.abort();
    }

    @Override
    public void disconnect() {
        session.disconnect();
    }
}

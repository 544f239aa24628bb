package io.minos.scenarios.bench.plainstore;

import static io.minos.scenarios.bench.plainstore.PlainJson.encode;
import static io.minos.scenarios.bench.plainstore.PlainJson.list;
import static io.minos.scenarios.bench.plainstore.PlainJson.number;
import static io.minos.scenarios.bench.plainstore.PlainJson.object;
import static io.minos.scenarios.bench.plainstore.PlainJson.string;
import static io.minos.scenarios.bench.plainstore.RequestRefused.CONFLICT;
import static io.minos.scenarios.bench.plainstore.RequestRefused.UNSUPPORTED;
import static io.minos.scenarios.bench.plainstore.WriteBatch.ELEMENT;
import static io.minos.scenarios.bench.plainstore.WriteBatch.HEAD;
import static io.minos.scenarios.bench.plainstore.WriteBatch.ITEM;
import static io.minos.scenarios.bench.plainstore.WriteBatch.KEY;
import static io.minos.scenarios.bench.plainstore.WriteBatch.TAIL;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Performs a request for keys, the set, lists, counters, accounts, queues, logs or ids. */
final class DataRequest {
    private static final int POLL_MESSAGES_MAX = 32;

    private final Map<String, Object> request;
    private final WriteBatch batch;
    private final Map<String, Object> response;

    DataRequest(Map<String, Object> request, WriteBatch batch, Map<String, Object> response) {
        this.request = request;
        this.batch = batch;
        this.response = response;
    }

    void perform() throws RequestRefused {
        String key = string(request.get("key"));
        Object value = request.get("value");
        switch (string(request.get("type"))) {
            case "read" -> response.put("value", key == null ? elements() : batch.require(KEY + key));
            case "write" -> batch.replace(KEY + key, value);
            case "delete" -> batch.replace(KEY + key, null);
            case "cas" -> compareAndSet(KEY + key, request.get("from"), request.get("to"));
            case "add" -> add(key);
            case "txn" -> response.put("txn", transact(list(request.get("txn"))));
            case "transfer" -> transfer(KEY + request.get("from"), KEY + request.get("to"));
            case "balances" -> response.put("value", balances(list(request.get("accounts"))));
            case "list" -> response.put("value", below(string(request.get("prefix"))));
            case "enqueue" -> append(key, value);
            case "dequeue" -> response.put("value", dequeue(key));
            case "send" -> send(key, value);
            case "poll" -> response.put("value", poll(key, number(value)));
            case "generate" -> response.put("value", batch.nextId());
            default -> throw new RequestRefused(UNSUPPORTED);
        }
    }

    private void compareAndSet(String row, Object from, Object to) throws RequestRefused {
        if (!encode(batch.require(row)).equals(encode(from))) throw new RequestRefused(CONFLICT);
        batch.replace(row, to);
    }

    private void add(@Nullable String counter) {
        if (counter == null) {
            batch.put(ELEMENT + encode(request.get("element")), request.get("element"));
        } else {
            batch.add(KEY + counter, number(request.get("delta")));
        }
    }

    private List<Object> elements() {
        List<Object> elements = new ArrayList<>();
        for (String row : batch.committed.scan(ELEMENT)) {
            elements.add(batch.get(row));
        }
        return elements;
    }

    private Map<String, Object> below(String prefix) {
        Map<String, Object> found = object();
        for (String row : batch.committed.scan(KEY + prefix)) {
            found.put(row.substring(1), batch.get(row));
        }
        return found;
    }

    private List<List<Object>> transact(List<List<Object>> steps) throws RequestRefused {
        for (List<Object> step : steps) {
            String key = string(step.get(1));
            switch (string(step.get(0))) {
                case "r" -> step.set(2, batch.get(TAIL + key) == null ? batch.get(KEY + key) : items(key));
                case "w" -> batch.replace(KEY + key, step.get(2));
                case "append" -> append(key, step.get(2));
                default -> throw new RequestRefused(UNSUPPORTED);
            }
        }
        return steps;
    }

    private void transfer(String from, String to) throws RequestRefused {
        long amount = number(request.get("amount"));
        if (number(batch.get(from)) < amount) throw new RequestRefused(CONFLICT);
        batch.add(from, -amount);
        batch.add(to, amount);
    }

    private Map<String, Object> balances(List<String> accounts) {
        Map<String, Object> balances = object();
        for (String account : accounts) {
            balances.put(account, batch.get(KEY + account));
        }
        return balances;
    }

    // A list, a queue and a log are each a row for every item, with the offsets of the head and the tail.

    private void append(String key, Object value) {
        batch.put(ITEM + offset(TAIL + key) + ":" + key, value);
        batch.add(TAIL + key, 1);
    }

    private List<Object> items(String key) {
        List<Object> items = new ArrayList<>();
        for (int i = 0; i < offset(TAIL + key); i++) {
            items.add(batch.get(ITEM + i + ":" + key));
        }
        return items;
    }

    private @Nullable Object dequeue(String key) {
        if (offset(HEAD + key) >= offset(TAIL + key)) return null;
        String row = ITEM + offset(HEAD + key) + ":" + key;
        Object value = batch.get(row);
        batch.put(row, null);
        batch.add(HEAD + key, 1);
        return value;
    }

    private void send(String key, Object message) {
        response.put("value", offset(TAIL + key));
        append(key, message);
    }

    private List<Object> poll(String key, long from) {
        List<Object> messages = new ArrayList<>();
        for (long i = Math.max(0, from); i < offset(TAIL + key) && messages.size() < POLL_MESSAGES_MAX; i++) {
            messages.add(Arrays.asList(i, batch.get(ITEM + i + ":" + key)));
        }
        return messages;
    }

    private int offset(String row) {
        return Math.toIntExact(number(batch.get(row)));
    }
}

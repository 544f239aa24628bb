package io.minos.scenarios.run.maelstrom.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Datum;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** {@code kafka}: clients send to logs, are assigned some, poll them from where they are, and say how far they got. */
final class Logs implements Workload {
    private static final int LOGS = 4;
    private static final int ASSIGNED_MAX = 4;
    private static final int ASSIGN_ONE_IN = 16;
    private static final String OFFSETS = "offsets";

    private final ActiveKeys keys;
    private final AtomicInteger sent = new AtomicInteger();
    /** For each log that was sent to, the highest offset that was acknowledged; -1: none was. */
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    Logs(WorkloadOptions options) {
        keys = options.keys(LOGS, Integer.MAX_VALUE);
    }

    @Override
    public Talk talk(SplittableRandom random) {
        return new Reader(random);
    }

    @Override
    public Optional<FinalReader> finalReader() {
        return Optional.of(new FinalLogReader(this, acknowledged));
    }

    @Override
    public Request request(ObjectNode body) {
        Datum poll = Datum.of("poll");
        return switch (body.path("type").asText()) {
            case "send" ->
                new Request(
                        body,
                        "send",
                        send(body, Data.of(body.path("msg"))),
                        response -> send(
                                body,
                                Datum.of(
                                        Data.integer(Data.field(response, "offset"), "offset"),
                                        Data.of(body.path("msg")))));
            case "poll" ->
                new Request(
                        body,
                        "poll",
                        Datum.of(Datum.of(poll, Data.of(body.path(OFFSETS)))),
                        response -> Datum.of(
                                Datum.of(poll, Data.map(Data.field(response, "msgs"), "msgs", Logs::messages))));
            case "commit_offsets" -> new Request(body, "commit", Data.of(body.path(OFFSETS)), response -> Datum.NIL);
            case "list_committed_offsets" ->
                new Request(
                        body,
                        "assign",
                        keys(body.path("keys")),
                        response -> Data.map(Data.field(response, OFFSETS), OFFSETS, Data::integer));
            default -> Workload.super.request(body);
        };
    }

    private static Datum send(ObjectNode body, Datum what) {
        return Datum.of(Datum.of(Datum.of("send"), Datum.of(body.path("key").asText()), what));
    }

    private static Datum keys(JsonNode keys) {
        List<Datum> all = new ArrayList<>();
        keys.forEach(key -> all.add(Datum.of(key.asText())));
        return new Datum.Items(all);
    }

    private static Datum messages(JsonNode messages, String what) {
        Datum all = Data.list(messages, what);
        for (JsonNode pair : messages) {
            if (!pair.isArray() || pair.size() != 2) {
                throw new IllegalArgumentException(what + " has " + pair + ", not a pair of an offset and a message");
            }
            Data.integer(pair.get(0), "an offset in " + what);
        }
        return all;
    }

    Request poll(Map<String, Long> from) {
        ObjectNode body = Workload.body("poll");
        from.forEach(body.putObject(OFFSETS)::put);
        return request(body);
    }

    /** The highest offset that a poll returned of each log of which it returned any. */
    static Map<String, Long> highestPolled(Datum completion) {
        Map<String, Long> highest = new TreeMap<>();
        completion
                .items(1)
                .get(0)
                .items(2)
                .get(1)
                .fieldsOrNone()
                .forEach((key, messages) -> messages.itemsOrNone()
                        .forEach(message ->
                                highest.merge(key, message.items(2).get(0).number(0), Math::max)));
        return highest;
    }

    private final class Reader implements Talk {
        private final SplittableRandom random;
        /** The next offset of each log that it was assigned. */
        private final TreeMap<String, Long> next = new TreeMap<>();
        /** The highest offsets that it has polled and not yet committed. */
        private final TreeMap<String, Long> uncommitted = new TreeMap<>();

        Reader(SplittableRandom random) {
            this.random = random;
        }

        @Override
        public Request next() {
            if (sent.get() == 0) {
                return send();
            } else if (next.isEmpty() || random.nextInt(ASSIGN_ONE_IN) == 0) {
                return assign();
            } else if (!uncommitted.isEmpty() && random.nextBoolean()) {
                return commit();
            }
            return random.nextBoolean() ? send() : poll(next);
        }

        private Request send() {
            String key = Integer.toString(keys.toWrite(random));
            acknowledged.putIfAbsent(key, -1L);
            return request(Workload.body("send").put("key", key).put("msg", sent.getAndIncrement()));
        }

        private Request assign() {
            next.clear();
            for (int i = random.nextInt(ASSIGNED_MAX); i >= 0; i--) {
                next.put(Integer.toString(keys.recent(random)), 0L);
            }
            ObjectNode body = Workload.body("list_committed_offsets");
            next.keySet().forEach(body.putArray("keys")::add);
            return request(body);
        }

        private Request commit() {
            ObjectNode body = Workload.body("commit_offsets");
            uncommitted.forEach(body.putObject(OFFSETS)::put);
            uncommitted.clear();
            return request(body);
        }

        @Override
        public void completed(Request request, Datum value) {
            switch (request.f()) {
                case "send" ->
                    acknowledged.merge(
                            request.body().path("key").asText(),
                            value.items(1)
                                    .get(0)
                                    .items(3)
                                    .get(2)
                                    .items(2)
                                    .get(0)
                                    .number(0),
                            Math::max);
                // It starts at the listed offset, not after it: a node may list 0 where nothing was committed.
                case "assign" ->
                    value.fieldsOrNone().forEach((key, offset) -> next.replace(key, Math.max(0, offset.number(0))));
                case "poll" ->
                    highestPolled(value).forEach((key, offset) -> {
                        if (next.computeIfPresent(key, (same, from) -> Math.max(from, offset + 1)) != null) {
                            uncommitted.merge(key, offset, Math::max);
                        }
                    });
                default -> {
                    // the response to a commit says nothing
                }
            }
        }
    }
}

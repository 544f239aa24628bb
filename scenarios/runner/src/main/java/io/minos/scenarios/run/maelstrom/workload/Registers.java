package io.minos.scenarios.run.maelstrom.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Datum;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** {@code lin-kv}: reads, writes and compare-and-sets of a few keys at a time. */
final class Registers implements Workload {
    private static final int KEYS = 4;
    /** A key is left alone after a while: long histories of one key take long to judge. */
    private static final int OPERATIONS_PER_KEY = 200;
    /** So often a compare-and-set expects what was never written, and must fail. */
    private static final int WRONG_ONE_IN = 8;

    private static final String MISSING = ErrorCode.KEY_DOES_NOT_EXIST.text();

    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger written = new AtomicInteger();
    /** What was last seen of a key, which a compare-and-set may expect. */
    private final Map<String, Integer> seen = new ConcurrentHashMap<>();

    @Override
    public Talk talk(SplittableRandom random) {
        return new Talk() {
            @Override
            public Request next() {
                return request(body(random));
            }

            @Override
            public void completed(Request request, Datum value) {
                String held = request.f().equals("read")
                        ? value.toString()
                        : request.body()
                                .path(request.f().equals("cas") ? "to" : "value")
                                .asText();
                if (held.matches("\\d{1,9}")) {
                    seen.put(request.key(), Integer.valueOf(held));
                }
            }
        };
    }

    private ObjectNode body(SplittableRandom random) {
        int key = asked.getAndIncrement() / (KEYS * OPERATIONS_PER_KEY) * KEYS + random.nextInt(KEYS);
        int choice = written.get() == 0 ? 2 : random.nextInt(4);
        Integer expected = random.nextInt(WRONG_ONE_IN) == 0 && written.get() > 0
                ? Integer.valueOf(Integer.MAX_VALUE)
                : seen.get(Integer.toString(key));
        if (choice < 2) {
            return Workload.body("read").put("key", key);
        } else if (choice == 2 || expected == null) {
            return Workload.body("write").put("key", key).put("value", written.getAndIncrement());
        }
        return Workload.body("cas").put("key", key).put("from", expected).put("to", written.getAndIncrement());
    }

    @Override
    public Request request(ObjectNode body) {
        String key = body.path("key").asText();
        return switch (body.path("type").asText()) {
            case "read" ->
                new Request(
                        body,
                        "read",
                        key,
                        Datum.NIL,
                        response -> Data.of(Data.field(response, "value")),
                        Set.of(MISSING));
            case "write" ->
                new Request(body, "write", key, Data.of(body.path("value")), response -> Datum.NIL, Set.of());
            case "cas" ->
                new Request(
                        body,
                        "cas",
                        key,
                        Datum.of(Data.of(body.path("from")), Data.of(body.path("to"))),
                        response -> Datum.NIL,
                        Set.of(MISSING, ErrorCode.PRECONDITION_FAILED.text()));
            default -> Workload.super.request(body);
        };
    }
}

package io.minos.scenarios.run.maelstrom.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Datum;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A counter: {@code g-counter} and {@code pn-counter}.
 *
 * @param least the smallest number that is added
 */
record Additions(int least, AtomicBoolean begun) implements Workload {
    private static final int MOST = 5;

    Additions(int least) {
        this(least, new AtomicBoolean());
    }

    /** The first request is an addition, so that the shortest run has one. */
    @Override
    public Talk talk(SplittableRandom random) {
        return () -> request(
                begun.getAndSet(true) && random.nextBoolean()
                        ? Workload.body("read")
                        : Workload.body("add").put("delta", random.nextInt(least, MOST + 1)));
    }

    @Override
    public Request request(ObjectNode body) {
        return switch (body.path("type").asText()) {
            case "add" -> new Request(body, "add", Data.of(body.path("delta")), response -> Datum.NIL);
            case "read" ->
                new Request(body, "read", Datum.NIL, response -> Data.integer(Data.field(response, "value"), "value"));
            default -> Workload.super.request(body);
        };
    }

    @Override
    public Optional<Request> last() {
        return Optional.of(request(Workload.body("read")));
    }
}

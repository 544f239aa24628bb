package io.minos.scenarios.run.maelstrom.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Datum;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** The workloads where one answer, or two of them, tell all. */
final class Answers {
    private Answers() {}

    /** {@code unique-ids}. */
    record Ids() implements Workload {
        @Override
        public Talk talk(SplittableRandom random) {
            return () -> request(Workload.body("generate"));
        }

        @Override
        public Request request(ObjectNode body) {
            return new Request(body, "generate", Datum.NIL, response -> Data.of(Data.field(response, "id")));
        }
    }

    /** {@code echo}. */
    record Echoes(AtomicInteger said) implements Workload {
        @Override
        public Talk talk(SplittableRandom random) {
            return () -> request(Workload.body("echo").put("echo", "please echo " + said.getAndIncrement()));
        }

        @Override
        public Request request(ObjectNode body) {
            return new Request(body, "echo", Data.of(body.path("echo")), response -> {
                JsonNode echo = Data.field(response, "echo");
                return echo.isObject()
                        ? Datum.of(echo.toString())
                        : Data.of(echo); // the model takes a map for a whole body
            });
        }
    }
}

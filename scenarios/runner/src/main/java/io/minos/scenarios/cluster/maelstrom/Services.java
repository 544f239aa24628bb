package io.minos.scenarios.cluster.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/** What nodes may ask besides each other, as Maelstrom's {@code doc/services.md} has it. */
public final class Services {
    public static final Set<String> NAMES = Set.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

    private Services() {}

    /** Joins them all to the network. */
    public static void join(Network network, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        KeyValues linearizable = new KeyValues();
        join(network, "lin-kv", (client, request) -> linearizable.take(request));
        join(network, "seq-kv", new SequentialKeyValues(random.split()));
        join(network, "lww-kv", new LastWriteWins(random.split()));
        AtomicLong time = new AtomicLong();
        join(network, "lin-tso", (client, request) -> time(request, time));
    }

    private static ObjectNode time(ObjectNode request, AtomicLong time) {
        return request.path("type").asText().equals("ts")
                ? Message.body("ts_ok").put("ts", time.getAndIncrement())
                : ErrorCode.NOT_SUPPORTED.answer("this service takes ts");
    }

    private static void join(Network network, String name, Service service) {
        network.join(name, request -> {
            ObjectNode answer;
            synchronized (service) {
                answer = service.answer(request.src(), request.body());
            }
            network.send(name, request.answer(answer));
        });
    }
}

package io.minos.scenarios.run.maelstrom.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Datum;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A set that grows: {@code g-set}, and {@code broadcast}, whose messages are elements.
 *
 * @param adds the request that adds an element, and {@code element} its field
 * @param elements the field of the answer to a read
 * @param topology what nodes are told of their neighbours; empty: nothing
 */
record Elements(String adds, String element, String elements, Optional<Topology> topology, AtomicInteger next)
        implements Workload {
    static Elements ofSet() {
        return new Elements("add", "element", "value", Optional.empty(), new AtomicInteger());
    }

    static Elements ofBroadcast(Topology topology) {
        return new Elements("broadcast", "message", "messages", Optional.of(topology), new AtomicInteger());
    }

    /** The first request adds an element, so that the shortest run has one. */
    @Override
    public Talk talk(SplittableRandom random) {
        return () -> request(
                next.get() > 0 && random.nextBoolean()
                        ? Workload.body("read")
                        : Workload.body(adds).put(element, next.getAndIncrement()));
    }

    @Override
    public Request request(ObjectNode body) {
        String type = body.path("type").asText();
        if (type.equals(adds)) {
            return new Request(body, "add", Data.of(body.path(element)), response -> Datum.NIL);
        }
        return type.equals("read")
                ? new Request(body, "read", Datum.NIL, response -> Data.list(Data.field(response, elements), elements))
                : Workload.super.request(body);
    }

    @Override
    public Optional<Request> last() {
        return Optional.of(request(Workload.body("read")));
    }

    @Override
    public Optional<ObjectNode> first(List<String> nodes) {
        return topology.map(neighbours -> {
            ObjectNode body = Workload.body("topology");
            neighbours.tell(nodes, body.putObject("topology"));
            return body;
        });
    }
}

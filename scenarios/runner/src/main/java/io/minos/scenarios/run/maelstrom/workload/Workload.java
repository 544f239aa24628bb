package io.minos.scenarios.run.maelstrom.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Datum;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** What the clients of one run ask. Thread-safe. */
public interface Workload {
    /** For one client, which asks one thing after the other. */
    Talk talk(SplittableRandom random);

    /** What each node is asked in the end, when all has settled; empty: nothing. */
    default Optional<Request> last() {
        return Optional.empty();
    }

    /**
     * The request with this body. It depends on nothing but the body, so that a stored history can be judged again.
     *
     * @throws IllegalArgumentException if the workload sends no such request
     */
    default Request request(ObjectNode body) {
        throw new IllegalArgumentException(body + " is not a request of this workload");
    }

    /** What reads one node in the end, once the load is over; empty: the workload has no final reads. */
    default Optional<FinalReader> finalReader() {
        return last().map(FinalReader::of);
    }

    /** What each node is told before all else; empty: nothing. */
    default Optional<ObjectNode> first(List<String> nodes) {
        return Optional.empty();
    }

    /** One client's part. */
    @FunctionalInterface
    interface Talk {
        Request next();

        /** Takes the value of a successful completion. */
        default void completed(Request request, Datum value) {}
    }

    /** A request without arguments. */
    static ObjectNode body(String type) {
        return Message.body(type);
    }
}

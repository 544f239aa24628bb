package io.minos.scenarios.maelstrom.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.model.named.Datum;
import io.minos.scenarios.maelstrom.Message;
import io.minos.scenarios.maelstrom.network.Caller;
import io.minos.scenarios.maelstrom.workload.FinalReader;
import io.minos.scenarios.maelstrom.workload.Request;
import io.minos.scenarios.maelstrom.workload.Workload;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Asks one node, one thing after the other. A process whose request had no answer never comes back: the client goes on as another. */
final class Client {
    private static final long REST_MILLIS = 100;
    /** For the final reads of a node that always has a little more to say. */
    private static final Duration FINAL_READS_WITHIN = Duration.ofMinutes(5);

    private final String node;
    private final Caller caller;
    private final Workload workload;
    private final Duration timeout;
    private final Journal journal;
    private final Supplier<String> processes;
    private final SplittableRandom random;
    private String process;
    private Workload.Talk talk;

    Client(String node, Caller caller, Workload workload, Duration timeout, Journal journal, Supplier<String> processes, SplittableRandom random) {
        this.node = node;
        this.caller = caller;
        this.workload = workload;
        this.timeout = timeout;
        this.journal = journal;
        this.processes = processes;
        this.random = random;
        process = processes.get();
        talk = workload.talk(random);
    }

    String node() {
        return node;
    }

    void converse(RequestPace pace) throws InterruptedException {
        while (pace.awaitTurn()) {
            Request request = talk.next();
            ask(request).ifPresent(value -> talk.completed(request, value));
        }
    }

    /** Until the node has been read, or nothing has brought that closer for as long as {@code patience}. */
    void read(FinalReader reader, Duration patience) throws InterruptedException {
        long beganNanos = System.nanoTime();
        long progressNanos = beganNanos;
        for (Optional<Request> next = reader.next(); next.isPresent() && System.nanoTime() - beganNanos < FINAL_READS_WITHIN.toNanos(); next = reader.next()) {
            Request request = next.get();
            if (ask(request).map(value -> reader.completed(request, value)).orElse(false)) {
                progressNanos = System.nanoTime();
            } else if (System.nanoTime() - progressNanos > patience.toNanos()) {
                return;
            } else {
                Thread.sleep(REST_MILLIS);
            }
        }
    }

    /** The value of the completion; empty: the request did not succeed, or its response is malformed. */
    private Optional<Datum> ask(Request request) throws InterruptedException {
        Event asked = journal.asks(process, node, request);
        Optional<ObjectNode> response = caller.call(node, request.body(), timeout).map(Message::body);
        Event.Type outcome = journal.told(asked, request, response.orElse(null));
        if (outcome == Event.Type.INFO) {
            process = processes.get();
            talk = workload.talk(random);
        }
        try {
            return response.filter(body -> outcome == Event.Type.OK).map(request::completion);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty(); // the judge reports it
        }
    }
}

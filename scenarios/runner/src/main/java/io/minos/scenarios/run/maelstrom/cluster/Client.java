package io.minos.scenarios.run.maelstrom.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.maelstrom.Caller;
import io.minos.scenarios.run.Progress;
import io.minos.scenarios.run.maelstrom.Journal;
import io.minos.scenarios.run.maelstrom.workload.FinalReader;
import io.minos.scenarios.run.maelstrom.workload.Request;
import io.minos.scenarios.run.maelstrom.workload.Workload;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;

/** Asks one node, one thing after the other. A process whose request had no answer never comes back: the client goes on as another. */
final class Client {
    private static final long REST_MILLIS = 100;
    /** For the final reads of a node that always has a little more to say. */
    private static final Duration FINAL_READS_WITHIN = Duration.ofMinutes(5);

    private final String node;
    private final MaelstromCluster cluster;
    private final Caller caller;
    private final Workload workload;
    private final Duration timeout;
    private final Journal journal;
    private final ProcessIds processes;
    private final SplittableRandom random;
    private final Progress progress;
    private String process;
    private Workload.Talk talk;
    /** Of the last request. */
    private Event.Type outcome = Event.Type.OK;

    Client(
            String node,
            MaelstromCluster cluster,
            Workload workload,
            Duration timeout,
            Journal journal,
            ProcessIds processes,
            SplittableRandom random,
            Progress progress) {
        this.node = node;
        this.cluster = cluster;
        this.caller = cluster.caller();
        this.workload = workload;
        this.timeout = timeout;
        this.journal = journal;
        this.processes = processes;
        this.random = random;
        this.progress = progress;
        process = processes.next();
        talk = workload.talk(random);
    }

    String node() {
        return node;
    }

    void converse(RequestPace pace) throws InterruptedException {
        while (pace.awaitTurn()) {
            askNext();
        }
    }

    /** Sends the workload's next request, and rests unless it succeeds. */
    Event.Type probe() throws InterruptedException {
        askNext();
        if (outcome != Event.Type.OK) {
            Thread.sleep(REST_MILLIS);
        }
        return outcome;
    }

    private void askNext() throws InterruptedException {
        Request request = talk.next();
        ask(request).ifPresent(value -> talk.completed(request, value));
    }

    /** Until the node has been read, or nothing has brought that closer for as long as {@code patience}. */
    void read(FinalReader reader, Duration patience) throws InterruptedException {
        long beganNanos = System.nanoTime();
        long progressNanos = beganNanos;
        for (Optional<Request> next = reader.next();
                next.isPresent() && System.nanoTime() - beganNanos < FINAL_READS_WITHIN.toNanos();
                next = reader.next()) {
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
        progress.invoked(1);
        boolean serving = cluster.isServing(node);
        Optional<ObjectNode> response =
                serving ? caller.call(node, request.body(), timeout).map(Message::body) : Optional.empty();
        outcome = serving ? journal.told(asked, request, response.orElse(null)) : journal.refused(asked);
        progress.completed(outcome);
        if (outcome == Event.Type.INFO) {
            process = processes.next();
            talk = workload.talk(random);
        }
        try {
            return response.filter(body -> outcome == Event.Type.OK).map(request::completion);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty(); // the judge reports it
        }
    }
}

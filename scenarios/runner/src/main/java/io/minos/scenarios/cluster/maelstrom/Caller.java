package io.minos.scenarios.cluster.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HarnessFailure;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A client of the nodes. It asks one thing at a time; an answer that comes late is an answer to nothing. */
public final class Caller implements Party {
    private record Pending(long id, CompletableFuture<Message> answer) {}

    private final String name;
    private final Network network;
    private long asked;
    private volatile Pending pending = new Pending(0, new CompletableFuture<>());
    private volatile boolean givenUp;

    public Caller(String name, Network network) {
        this.name = name;
        this.network = network;
        network.join(name, this);
    }

    @Override
    public void take(Message message) {
        Pending waiting = pending;
        if (message.answers(waiting.id())) {
            waiting.answer().complete(message);
        }
    }

    /** Waits no longer, now or for a later question: nobody will answer. */
    public void giveUp() {
        givenUp = true;
        pending.answer().cancel(false);
    }

    /**
     * The answer's body, or the error.
     *
     * @throws HarnessFailure it is the answer to something else
     */
    public Outcome<ObjectNode> ask(String node, ObjectNode body, Duration within) throws InterruptedException {
        Optional<Message> answer = call(node, body, within);
        if (answer.isEmpty()) {
            return Outcome.of(new CallError("timeout", false, "no answer within " + within.toMillis() + " ms"));
        } else if (ErrorCode.isError(answer.get())) {
            return Outcome.of(ErrorCode.of(answer.get()));
        }
        String type = body.path("type").asText();
        if (!answer.get().type().equals(type + "_ok")) {
            throw new HarnessFailure("node " + node + " answered " + type + " with \""
                    + answer.get().type() + "\", not with " + type + "_ok or error");
        }
        return Outcome.ok(answer.get().body());
    }

    /** As {@link #ask}, for Minos's own requests: from now on no fault hits this caller's messages. */
    public Outcome<ObjectNode> askPastFaults(String node, ObjectNode body, Duration within)
            throws InterruptedException {
        network.exempt(name);
        return ask(node, body, within);
    }

    /** The response, whatever it says; empty: none came in time. */
    public Optional<Message> call(String node, ObjectNode body, Duration within) throws InterruptedException {
        var waiting = new Pending(++asked, new CompletableFuture<>());
        pending = waiting;
        if (givenUp) {
            waiting.answer().cancel(false);
        }
        network.send(name, new Message(name, node, body).asking(waiting.id()));
        try {
            return Optional.of(waiting.answer().get(within.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException | CancellationException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e); // nobody completes it so
        }
    }
}

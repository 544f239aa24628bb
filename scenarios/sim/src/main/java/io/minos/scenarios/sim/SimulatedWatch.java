package io.minos.scenarios.sim;

import io.minos.client.ErrorTable;
import io.minos.client.Failure;
import io.minos.client.Streams;
import io.minos.client.WatchEnd;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import io.minos.node.auth.Claim;
import io.minos.node.sim.Conversation;
import io.minos.node.sim.Network;
import io.minos.node.sim.SimulatedMember;
import io.minos.node.sim.WatchSink;
import io.minos.node.sim.promise.WatchPromise;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A client's end of a watch stream, whose promises it keeps an eye on. It reads one response after the other, at its own pace.
 */
final class SimulatedWatch implements Streams.Sender<WatchRequest>, WatchSink {
    private static final long CONNECT_WITHIN_NANOS = 1_000_000_000L;

    /** The stream as the member knows it, in one of its lives. */
    private record Stream(long number, int life) {}

    private final SimulatedSystem system;
    private final SimulatedMember member;
    private final Claim claim;
    private final Streams.Listener<WatchResponse> listener;
    private final LongSupplier readingNanos;
    private final WatchPromise promise;
    private Optional<Stream> stream = Optional.empty();
    private boolean created;
    private boolean over;
    private long freeAtNanos;
    /** Responses that have arrived and are not read yet. */
    private final Queue<WatchResponse> unread = new ArrayDeque<>();
    private final Conversation requests = new Conversation();
    private long requestsSent;
    private long requestsArrived;
    /** How many more responses the client is ready to read. */
    private long allowed;
    private boolean reading;
    private boolean halfClosed;

    /** The stream is opened at the member when its first request arrives there. */
    SimulatedWatch(SimulatedSystem system, SimulatedMember member, Claim claim, Streams.Listener<WatchResponse> listener, LongSupplier readingNanos) {
        this.system = system;
        this.member = member;
        this.claim = claim;
        this.listener = listener;
        this.readingNanos = readingNanos;
        this.promise = new WatchPromise(system.promises().history(), "a client of " + SimulatedSystem.name(member.id()) + " since " + system.agenda().now());
    }

    @Override
    public void send(WatchRequest request) {
        if (over || halfClosed) {
            return;
        }
        if (request.hasCreateRequest()) {
            promise.asked(request.getCreateRequest());
        }
        long number = requestsSent++;
        carry(Network.CLIENTS, member.id(), requests, () -> arrive(number, request));
    }

    @Override
    public void halfClose() {
        halfClosed = true;
    }

    /** A message that is lost ends the stream: nothing may arrive after a gap. */
    private void carry(long from, long to, Conversation conversation, Runnable arrive) {
        system.cluster().network().carry(from, to, conversation, arrive, () -> system.agenda().after(CONNECT_WITHIN_NANOS, () -> end(noConnection(Failure.Cause.TIMEOUT))));
    }

    /** At the member. */
    private void arrive(long number, WatchRequest request) {
        if (over || number != requestsArrived) {
            return;
        }
        if (requestsArrived++ == 0) {
            stream = member.openWatch(this, claim).map(opened -> new Stream(opened, member.life()));
            if (stream.isEmpty()) {
                carry(member.id(), Network.CLIENTS, new Conversation(), () -> end(noConnection(Failure.Cause.REFUSED)));
            }
        }
        inItsLife(opened -> member.requestWatch(opened, request));
    }

    /** Has arrived. The member may send another for each that is read. */
    @Override
    public void response(WatchResponse response) {
        promise.received(response);
        unread.add(response);
        readOn();
    }

    @Override
    public void request(int responses) {
        allowed += responses;
        readOn();
    }

    private void readOn() {
        while (!reading && allowed > 0 && !unread.isEmpty()) {
            reading = true;
            allowed--;
            freeAtNanos = system.agenda().now() + readingNanos.getAsLong();
            if (freeAtNanos == system.agenda().now()) {
                read();
            } else {
                system.agenda().at(freeAtNanos, () -> {
                    read();
                    readOn();
                });
            }
        }
    }

    private void read() {
        WatchResponse response = unread.remove();
        if (!over) {
            created |= response.getCreated();
            inItsLife(number -> member.watchDelivered(number, 1));
            listener.onResponse(response);
        }
        reading = false;
    }

    @Override
    public void ended() {
        system.agenda().at(Math.max(freeAtNanos, system.agenda().now()), () -> end(broken(Failure.Stage.ANSWERING, Failure.Cause.BROKEN, "the stream broke")));
    }

    private static WatchEnd noConnection(Failure.Cause cause) {
        return broken(Failure.Stage.NOT_SENT, cause, "no connection");
    }

    private static WatchEnd broken(Failure.Stage stage, Failure.Cause cause, String detail) {
        return new WatchEnd.Broken(ErrorTable.classify(new Failure.Broken(stage, cause, detail)));
    }

    @Override
    public void close() {
        system.agenda().after(0, () -> end(new WatchEnd.Closed()));
    }

    private void end(WatchEnd end) {
        if (!over) {
            over = true;
            inItsLife(member::closeWatch);
            listener.onEnd(end);
        }
    }

    private void inItsLife(Consumer<Long> what) {
        stream.filter(one -> member.isUp() && member.life() == one.life()).ifPresent(one -> what.accept(one.number()));
    }

    /** Whether it is open, and everything up to this revision has arrived. */
    boolean hasTold(long revision) {
        return created && !over && promise.isCaughtUp(revision);
    }
}

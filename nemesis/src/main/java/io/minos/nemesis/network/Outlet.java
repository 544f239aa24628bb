package io.minos.nemesis.network;

import io.minos.nemesis.relay.Course;
import io.minos.nemesis.relay.Duplex;
import io.minos.nemesis.relay.EventLoop;
import io.minos.nemesis.relay.EventLoop.Listener;
import io.minos.nemesis.relay.Flow.AtEnd;
import io.minos.nemesis.relay.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a link leaves Toxiproxy: leads each connection on to the node and counts what really came through, and answers
 * our probes itself so that the node never sees them.
 *
 * <p>The node is dialed at once, because in some protocols the server speaks first. While the outlet is
 * {@linkplain #hold held}, a new connection may be a probe, or one that a real network would not let through. It is
 * then led on when its first bytes have arrived, or when the hold ends.
 */
final class Outlet {
    private static final Logger log = LoggerFactory.getLogger(Outlet.class);
    private static final int ATTEMPTS = 10;
    private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** The time that Toxiproxy gets to deliver or close the connections of probes that were given up. */
    private static final long LOST_PROBES_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final EventLoop loop;
    private final InetSocketAddress node;
    private final Meter meter;
    private final Probes probes;
    private final Consumer<Wire> dialed;
    private final Listener listener;
    private final Set<SilentConnection> waiting = new LinkedHashSet<>();
    private int holds;
    private boolean probesLost;

    /**
     * On the loop's thread.
     *
     * @param dialed is told of each connection to the node
     */
    Outlet(EventLoop loop, InetSocketAddress node, Meter meter, Probes probes, Consumer<Wire> dialed)
            throws IOException {
        this.loop = loop;
        this.node = node;
        this.meter = meter;
        this.probes = probes;
        this.dialed = dialed;
        listener = loop.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), this::accept);
    }

    InetSocketAddress address() {
        return listener.address();
    }

    /** Until {@link #release}, a new connection reaches the node only with its first bytes. On the loop's thread. */
    void hold() {
        holds++;
    }

    /**
     * Ends one {@link #hold}. On the loop's thread.
     *
     * @param lostProbes whether some of the waiting connections may belong to probes that did not arrive
     */
    void release(boolean lostProbes) {
        probesLost |= lostProbes;
        holds--;
        if (holds == 0) {
            long atNanos = loop.nowNanos() + (probesLost ? LOST_PROBES_NANOS : 0);
            waiting.forEach(connection -> loop.at(atNanos, connection::leadIfSilent));
            waiting.clear();
            probesLost = false;
        }
    }

    private void accept(Wire wire) {
        if (holds == 0) {
            lead(wire, new byte[0], ATTEMPTS);
        } else {
            var connection = new SilentConnection(wire);
            waiting.add(connection);
            wire.readBy(connection);
            wire.wantRead(true);
        }
    }

    private final class SilentConnection implements Wire.Reader {
        private final Wire wire;
        private boolean silent = true;

        SilentConnection(Wire wire) {
            this.wire = wire;
        }

        private void stopWaiting() {
            silent = false;
            waiting.remove(this);
            wire.wantRead(false);
        }

        void leadIfSilent() {
            if (silent) {
                received(new byte[0]);
            }
        }

        @Override
        public void received(byte[] bytes) {
            stopWaiting();
            if (probes.isProbe(bytes)) {
                probes.answer(wire, bytes);
            } else {
                lead(wire, bytes, ATTEMPTS);
            }
        }

        @Override
        public void sourceEnded() {
            stopWaiting();
            wire.close();
        }
    }

    /** Whoever dialed was let in already and does not try again by itself, as he would after a refusal: a node that is about to listen has a moment for it. */
    private void lead(Wire fromToxiproxy, byte[] first, int attempts) {
        loop.connect(node, toNode -> relay(fromToxiproxy, toNode, first), failure -> {
            if (attempts > 1) {
                loop.at(loop.nowNanos() + REST_NANOS, () -> lead(fromToxiproxy, first, attempts - 1));
            } else {
                log.debug("{} does not accept: {}", node, failure.toString());
                fromToxiproxy.close();
            }
        });
    }

    private void relay(Wire fromToxiproxy, Wire toNode, byte[] first) {
        dialed.accept(toNode);
        Course up = Course.straight();
        if (first.length > 0) {
            up.offer(first, loop.nowNanos());
        }
        new Duplex(loop, fromToxiproxy, toNode, AtEnd.HALF_CLOSE,
                new Duplex.Lane(up, bytes -> {}, meter.upDelivered::addAndGet),
                new Duplex.Lane(Course.straight(), meter.downOffered::addAndGet, bytes -> {}),
                () -> {}).start();
    }
}

package io.minos.nemesis.network;

import io.minos.nemesis.network.relay.Course;
import io.minos.nemesis.network.relay.Duplex;
import io.minos.nemesis.network.relay.EventLoop;
import io.minos.nemesis.network.relay.EventLoop.Listener;
import io.minos.nemesis.network.relay.Flow.AtEnd;
import io.minos.nemesis.network.relay.Wire;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a link leaves Toxiproxy: leads each connection on to the node and counts what really came through, and answers
 * our probes itself so that the node never sees them.
 *
 * <p>Each connection begins with a header of ours, which says where it leads. The header shares the fate of all bytes
 * on the link, so no node is dialed across a cut, although Toxiproxy opens connections whatever its toxics are.
 */
final class Outlet {
    static final int HEADER_BYTES = Integer.BYTES + Long.BYTES;
    private static final int TO_NODE = 0x4d4e4f44;
    private static final int TO_PROBE = 0x4d505242;
    private static final Logger log = LoggerFactory.getLogger(Outlet.class);
    private static final long LISTENS_WITHIN_NANOS = TimeUnit.MILLISECONDS.toNanos(450);
    private static final long REST_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int WAITED_PER_REST = 8;

    private final EventLoop loop;
    private final IntFunction<InetSocketAddress> ports;
    private final Meter meter;
    private final Probes probes;
    private final Consumer<Wire> dialed;
    private final Listener listener;
    private final Set<Wire> relayed = new LinkedHashSet<>();
    private boolean refusing;

    /**
     * On the loop's thread.
     *
     * @param ports returns the address to dial for the number in a {@link #header}
     * @param dialed is told of each connection to the node
     */
    Outlet(EventLoop loop, IntFunction<InetSocketAddress> ports, Meter meter, Probes probes, Consumer<Wire> dialed)
            throws IOException {
        this.loop = loop;
        this.ports = ports;
        this.meter = meter;
        this.probes = probes;
        this.dialed = dialed;
        listener = loop.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), this::accept);
    }

    InetSocketAddress address() {
        return listener.address();
    }

    /** On the loop's thread: sets whether connections, open and new, are closed in place of being led to the node. */
    void refuse(boolean refused) {
        refusing = refused;
        if (refused) {
            List.copyOf(relayed).forEach(Wire::close);
        }
    }

    /** Returns the first bytes of a connection to the node's port of this number. */
    static ByteBuffer header(int port) {
        return ByteBuffer.allocate(HEADER_BYTES).putInt(TO_NODE).putLong(port).rewind();
    }

    /** Returns a probe of at least {@link #HEADER_BYTES}, filled up with zeros. */
    static ByteBuffer probe(long id, int bytes) {
        return ByteBuffer.allocate(bytes).putInt(TO_PROBE).putLong(id).rewind();
    }

    private void accept(Wire wire) {
        var first = new ByteArrayOutputStream();
        if (refusing) {
            wire.close();
            return;
        }
        wire.readBy(new Wire.Reader() {
            @Override
            public void received(byte[] bytes) {
                first.writeBytes(bytes);
                if (first.size() >= HEADER_BYTES) {
                    wire.wantRead(false);
                    route(wire, first.toByteArray());
                }
            }

            @Override
            public void sourceEnded() {
                wire.close();
            }
        });
        wire.wantRead(true);
    }

    private void route(Wire wire, byte[] first) {
        ByteBuffer header = ByteBuffer.wrap(first);
        switch (header.getInt()) {
            case TO_PROBE -> probes.answer(wire, header.getLong(), first);
            case TO_NODE -> lead(wire, ports.apply((int) header.getLong()),
                    Arrays.copyOfRange(first, HEADER_BYTES, first.length), loop.nowNanos());
            default -> wire.close();
        }
    }

    /** Whoever dialed was let in already and does not try again by itself, as he would after a refusal: a node that is about to listen has a moment for it. */
    private void lead(Wire fromToxiproxy, InetSocketAddress node, byte[] first, long sinceNanos) {
        loop.connect(node, toNode -> relay(fromToxiproxy, toNode, first), failure -> {
            long waitedNanos = loop.nowNanos() - sinceNanos;
            if (waitedNanos < LISTENS_WITHIN_NANOS) {
                long restNanos = Math.max(REST_NANOS_MIN, waitedNanos / WAITED_PER_REST);
                loop.at(loop.nowNanos() + restNanos, () -> lead(fromToxiproxy, node, first, sinceNanos));
            } else {
                log.debug("{} does not accept: {}", node, failure.toString());
                fromToxiproxy.close();
            }
        });
    }

    private void relay(Wire fromToxiproxy, Wire toNode, byte[] first) {
        dialed.accept(toNode);
        relayed.add(toNode);
        Course up = Course.straight();
        if (first.length > 0) {
            up.offer(first, loop.nowNanos());
        }
        new Duplex(loop, fromToxiproxy, toNode, AtEnd.HALF_CLOSE,
                new Duplex.Lane(up, bytes -> {}, meter.upDelivered::addAndGet),
                new Duplex.Lane(Course.straight(), meter.downOffered::addAndGet, bytes -> {}),
                () -> relayed.remove(toNode)).start();
    }
}

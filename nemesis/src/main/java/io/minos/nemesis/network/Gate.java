package io.minos.nemesis.network;

import io.minos.nemesis.network.relay.Course;
import io.minos.nemesis.network.relay.Duplex;
import io.minos.nemesis.network.relay.EventLoop;
import io.minos.nemesis.network.relay.EventLoop.Listener;
import io.minos.nemesis.network.relay.Flow.AtEnd;
import io.minos.nemesis.network.relay.Wire;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.SocketOwner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peer address that a node advertises. All peers dial the same one, so the gate finds out for each connection whose processes
 * hold the other end, and leads it to the Toxiproxy proxy of that link; the node's own processes and Minos's commands go straight to it. Nothing is remembered from one connection to the next:
 * a port may be another node's a moment later.
 */
final class Gate {
    private static final Logger log = LoggerFactory.getLogger(Gate.class);
    /** Most who are not found are nodes that gave up waiting, and their next call must not wait for this. */
    private static final long LOOK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long SAMPLE_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final EventLoop loop;
    private final String node;
    private final int port;
    private final InetSocketAddress itself;
    private final NodePids pids;
    private final Executor finder;
    private final Function<String, Optional<Link>> linkFrom;
    private final Consumer<Wire> dialed;
    private final Listener listener;
    private final AtomicLong dropped = new AtomicLong();
    private boolean refusing;
    private volatile boolean strangerTold;
    private volatile boolean hasRun;
    private volatile long sampledNanos = System.nanoTime();
    private volatile long lookAgainNanos = System.nanoTime();

    /**
     * On the loop's thread.
     *
     * @param port which of the node's peer ports it stands for, counted from 0
     * @param advertised the port on which it listens
     * @param finder where the owner of a connection is looked up, which takes a few milliseconds
     * @param linkFrom the link from that node to this
     * @param dialed is told of each connection that goes straight to the node
     */
    Gate(EventLoop loop, NodeAddress node, int port, int advertised, NodePids pids, Executor finder, Function<String, Optional<Link>> linkFrom,
            Consumer<Wire> dialed) throws IOException {
        this.loop = loop;
        this.node = node.name();
        this.port = port;
        this.itself = node.peers().get(port);
        this.pids = pids;
        this.finder = finder;
        this.linkFrom = linkFrom;
        this.dialed = dialed;
        listener = loop.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), advertised), this::accept);
    }

    /** On the loop's thread: another address, at which only the dialer of this link knocks. */
    static InetSocketAddress alone(EventLoop loop, Link link, int port) throws IOException {
        return loop.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), wire -> lead(loop, wire, link, port)).address();
    }

    InetSocketAddress address() {
        return listener.address();
    }

    /** Connections of nobody we know. */
    long dropped() {
        return dropped.get();
    }

    /** On the loop's thread: sets whether new connections are closed at once, without the search for their owner. */
    void refuse(boolean refused) {
        refusing = refused;
    }

    private void accept(Wire wire) {
        if (refusing) {
            wire.close();
            return;
        }
        try {
            finder.execute(() -> find(wire));
        } catch (RejectedExecutionException e) {
            wire.close();
        }
    }

    /** Peers may dial a dead node for each message. A few of those connections suffice as evidence for a fault. */
    private boolean isFutile() {
        boolean runs = pids.running().containsKey(node);
        if (runs) hasRun = true;
        if (runs || !hasRun) return false;
        boolean isSample = System.nanoTime() - sampledNanos > SAMPLE_EVERY_NANOS;
        if (isSample) sampledNanos = System.nanoTime();
        return !isSample;
    }

    private void find(Wire wire) {
        if (isFutile()) {
            loop.run(() -> {
                wire.resetOnClose();
                wire.close();
            });
            return;
        }
        Optional<String> dialer = dialer(wire);
        if (dialer.isEmpty() && !strangerTold && System.nanoTime() - lookAgainNanos >= 0) {
            lookAgainNanos = System.nanoTime() + LOOK_EVERY_NANOS;
            tellOf(wire);
        }
        loop.run(() -> {
            if (dialer.filter(node::equals).isPresent()) {
                leadToItself(wire);
            } else {
                dialer.flatMap(linkFrom).ifPresentOrElse(link -> lead(loop, wire, link, port), () -> drop(wire));
            }
        });
    }

    private Optional<String> dialer(Wire wire) {
        try {
            Optional<String> peer = SocketOwner.of(wire.remote(), wire.local(), pids.running());
            return peer.isEmpty() && isOfCommand(wire) ? Optional.of(node) : peer;
        } catch (IOException | RuntimeException e) {
            log.warn("gate of {}: cannot tell who dials: {}", node, e.toString());
            return Optional.empty();
        }
    }

    private boolean isOfCommand(Wire wire) throws IOException {
        Map<String, Long> commands = pids.commands().stream().collect(Collectors.toMap(String::valueOf, pid -> pid));
        return !commands.isEmpty() && SocketOwner.of(wire.remote(), wire.local(), commands).isPresent();
    }

    private void tellOf(Wire wire) {
        try {
            SocketOwner.pid(wire.remote(), wire.local()).ifPresent(stranger -> {
                log.warn("gate of {}: dropped a connection of {}, which did not come of any node's process (later ones are not logged)", node, ProcFs.describe(stranger));
                pids.stranger(stranger);
                strangerTold = true;
            });
        } catch (IOException | RuntimeException e) {
            log.debug("gate of {}: cannot tell whose connection was dropped: {}", node, e.toString());
        }
    }

    private void drop(Wire wire) {
        dropped.incrementAndGet();
        wire.close();
    }

    /** On the loop's thread: leads a connection into the link, and counts it. */
    static void lead(EventLoop loop, Wire dialer, Link link, int port) {
        link.meter().dials.incrementAndGet();
        connect(loop, link.to(), dialer, link.entry(), wire -> {
            wire.write(Outlet.header(port));
            relay(loop, dialer, wire, link.meter());
        });
    }

    private void leadToItself(Wire dialer) {
        connect(loop, node, dialer, itself, wire -> {
            dialed.accept(wire);
            relay(loop, dialer, wire, new Meter());
        });
    }

    private static void connect(EventLoop loop, String node, Wire dialer, InetSocketAddress on, Consumer<Wire> connected) {
        loop.connect(on, connected, failure -> {
            log.debug("gate of {}: {} does not accept: {}", node, on, failure.toString());
            dialer.close();
        });
    }

    private static void relay(EventLoop loop, Wire dialer, Wire onwards, Meter meter) {
        new Duplex(loop, dialer, onwards, AtEnd.HALF_CLOSE,
                new Duplex.Lane(Course.straight(), meter.upOffered::addAndGet, bytes -> {}),
                new Duplex.Lane(Course.straight(), bytes -> {}, meter.downDelivered::addAndGet),
                () -> {}).start();
    }
}

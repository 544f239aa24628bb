package io.minos.nemesis.network;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Free ports of the loopback interface. A process goes through them in an order of its own, so none is given a second time, to
 * somebody who has not yet bound it, before all others were. For each, another port far above it stays bound until its release. That
 * tells other runs on this machine that it is taken, also before its node has started and while that is dead.
 */
public final class Ports {
    private Ports() {}

    private static final int LOWEST = 10_000;
    /** From here on systems take ports for connections that go out: Linux from 32768, others from 49152. */
    private static final int BOUND = 32_768;
    /** The lower half is given, and the upper one has the claims. */
    private static final int COUNT = (BOUND - LOWEST) / 2;
    /** Nodes on hosts listen here, and a host may be this machine. A claim does not listen, so their search cannot see it. */
    private static final int OF_HOSTS_FROM = 23_790;
    private static final int OF_HOSTS_TO = 24_000;
    private static final int ATTEMPTS = 1_000;
    /** Those of many clusters at a time. */
    private static final int CLAIMS_MAX = 256;

    private static final Deque<Socket> CLAIMS = new ArrayDeque<>();
    private static final List<Integer> ORDER = shuffled();
    private static final AtomicInteger NEXT = new AtomicInteger();

    /** They are free when this returns, and none of those that an outgoing connection may take before a server does. */
    public static List<Integer> free(int count) throws IOException {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ports.add(free());
        }
        return ports;
    }

    /** One, with the same promise. */
    public static int free() throws IOException {
        for (int attempt = 1; ; attempt++) {
            Optional<Integer> wanted = PortLedger.nextWanted().filter(one -> one >= LOWEST && one < LOWEST + COUNT);
            int port = wanted.orElseGet(() -> ORDER.get(Math.floorMod(NEXT.getAndIncrement(), ORDER.size())));
            if (PortLedger.isHeld(port) && attempt < ATTEMPTS) continue;
            try {
                if (wanted.isEmpty() || !renewClaim(port)) {
                    claim(port); // first: to try a port takes it from its owner for a moment
                }
                probe(port);
                return PortLedger.note(port);
            } catch (BindException taken) {
                if (attempt == ATTEMPTS) {
                    throw taken;
                }
            }
        }
    }

    /** The socket does not listen, because a child process that is starting keeps a copy of it for a moment. */
    private static void probe(int port) throws IOException {
        try (var socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        }
    }

    /** Gives up the claims to the ports of a cluster that has ended. */
    public static synchronized void release(Collection<Integer> ports) throws IOException {
        for (Socket claim : List.copyOf(CLAIMS)) {
            if (ports.contains(claim.getLocalPort() - COUNT) && CLAIMS.remove(claim)) {
                claim.close();
            }
        }
    }

    /** This process may still have the claim to a port that it has given before. */
    private static synchronized boolean renewClaim(int port) {
        Optional<Socket> own = CLAIMS.stream().filter(claim -> claim.getLocalPort() == port + COUNT).findFirst();
        own.filter(CLAIMS::remove).ifPresent(CLAIMS::add);
        return own.isPresent();
    }

    private static synchronized void claim(int port) throws IOException {
        var claim = new Socket();
        try {
            claim.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port + COUNT));
        } catch (IOException e) {
            claim.close();
            throw e;
        }
        CLAIMS.add(claim);
        if (CLAIMS.size() > CLAIMS_MAX) {
            CLAIMS.remove().close();
        }
    }

    private static List<Integer> shuffled() {
        List<Integer> ports = IntStream.range(LOWEST, LOWEST + COUNT)
                .filter(port -> port + COUNT < OF_HOSTS_FROM || port + COUNT >= OF_HOSTS_TO).boxed().collect(Collectors.toList());
        Collections.shuffle(ports);
        return ports;
    }
}

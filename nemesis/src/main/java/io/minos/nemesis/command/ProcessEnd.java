package io.minos.nemesis.command;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.network.DirectAccess;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Finds out whether a command has ended a node's process. If a supervisor runs the node, Minos knows only the
 * supervisor's process or none, so a port that begins to refuse connections counts too. Thread-safe.
 */
final class ProcessEnd {
    private static final int CONNECT_MILLIS = 500;

    private enum Port {
        ACCEPTS,
        REFUSES,
        UNREACHABLE
    }

    private final Capabilities cluster;
    private final String node;
    private final OptionalLong pid;
    private final boolean accepted;
    private volatile boolean ended;
    private volatile boolean unreachable;

    /** Must be created before the node is hit. */
    ProcessEnd(Capabilities cluster, String node) {
        this.cluster = cluster;
        this.node = node;
        pid = cluster.pid(node);
        accepted = port() == Port.ACCEPTS;
    }

    /** Returns whether the process has been seen to end, now or at an earlier call. */
    boolean look() {
        if (pid.isPresent()
                && (cluster.processes().hasCrashed(node) || !cluster.pid(node).equals(pid))) {
            ended = true;
        } else if (accepted && !ended) {
            Port port = port();
            if (port == Port.REFUSES) ended = true;
            if (port == Port.UNREACHABLE) unreachable = true;
        }
        return ended;
    }

    /** Returns whether an end could have gone unseen, as that of a pod whose address vanishes with it. */
    boolean mayBeHidden() {
        return pid.isEmpty() && (!accepted || unreachable);
    }

    private Port port() {
        OptionalInt port = cluster.nodes().port(node);
        return port.isEmpty()
                ? Port.UNREACHABLE
                : cluster.find(DirectAccess.class)
                        .orElse(DirectAccess.UNWATCHED)
                        .during(() ->
                                connect(new InetSocketAddress(cluster.nodes().host(node), port.getAsInt())));
    }

    private static Port connect(InetSocketAddress address) {
        try (var socket = new Socket()) {
            socket.connect(address, CONNECT_MILLIS);
            return Port.ACCEPTS;
        } catch (ConnectException e) {
            return Port.REFUSES;
        } catch (IOException e) {
            return Port.UNREACHABLE;
        }
    }
}

package io.minos.nemesis.network;

import io.minos.nemesis.network.relay.EventLoop;
import io.minos.nemesis.network.relay.EventLoop.Listener;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The address at which clients reach a node. It counts their bytes before Toxiproxy gets them, which shows whether a
 * fault hit the clients' own traffic. Belongs to the loop's thread.
 */
final class ClientGate {
    private final EventLoop loop;
    private final InetSocketAddress address;
    private final Link link;
    private @Nullable Listener listener;

    /** @param port one that no outgoing connection takes while the gate is closed */
    ClientGate(EventLoop loop, int port, Link link) {
        this.loop = loop;
        this.address = new InetSocketAddress(link.entry().getAddress(), port);
        this.link = link;
    }

    /** For any thread. */
    InetSocketAddress address() {
        return address;
    }

    /** Accepts new connections, or has the kernel refuse them. Must be called from a task of the loop. */
    ClientGate accepting(boolean accepting) throws IOException {
        if (accepting && listener == null) {
            listener = loop.listen(address, wire -> Gate.lead(loop, wire, link, 0));
        } else if (!accepting && listener != null) {
            listener.close();
            listener = null;
        }
        return this;
    }
}

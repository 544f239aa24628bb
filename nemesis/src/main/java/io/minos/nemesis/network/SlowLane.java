package io.minos.nemesis.network;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;

/**
 * A queue on a host's way out that lets one packet pass every 20 ms, while all packets outside of it overtake. It is a class of tc-htb(8), because many kernels of virtual
 * machines lack netem.
 */
public final class SlowLane {
    /** What a packet's priority says to get there. */
    static final String CLASS = "1:2";
    /** Fewer than it lets pass, so that it loses none. */
    static final int PACKETS_PER_SECOND_MAX = 45;

    private static final String OPEN = ShellScripts.read(SlowLane.class, "open-slow-lane.sh");
    private static final String OUT_OF_ORDER = ShellScripts.read(SlowLane.class, "count-out-of-order.sh");

    private SlowLane() {}

    /** What this host lacks for one, and what to do; empty: nothing. */
    public static Optional<String> missing(Host host) throws IOException {
        return Optional.of(host.run("command -v tc >/dev/null || echo 'needs tc: apt install iproute2'"))
                .filter(said -> !said.isEmpty());
    }

    static Held open(HostedNode from, Collection<HostedNode> to) throws IOException {
        return Held.on(
                from.host(), OPEN, "close", to.stream().map(HostedNode::ip).toArray(String[]::new));
    }

    /** How many packets have so far reached the node's host before one that was sent earlier. */
    static long outOfOrder(HostedNode at) throws IOException {
        String said = at.host().run(OUT_OF_ORDER);
        if (!said.matches("\\d{1,18}")) {
            throw new IOException("the kernel of " + at.name() + " does not count packets that are out of order");
        }
        return Long.parseLong(said);
    }
}

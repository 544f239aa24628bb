package io.minos.nemesis.network;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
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

    /** Arguments: where packets go. Each counts as 60,000 bytes at least, which take 20 ms at this rate. A queue of the host's owner is not replaced: adding fails then. */
    private static final String OPEN = """
            ours=
            close() { for device in $ours; do tc qdisc del dev "$device" root; done; }
            for device in $(for to in "$@"; do ip -o route get "$to" | sed 's/.* dev \\([^ ]*\\).*/\\1/'; done | sort -u); do
              tc qdisc add dev "$device" root handle 1: htb || { echo "$device has a queue already, or the kernel has no htb"; close; exit 1; }
              ours="$ours $device"
              tc class add dev "$device" parent 1: classid 1:2 htb rate 24mbit overhead 60000 burst 1 cburst 1 quantum 1500 || { close; exit 1; }
            done
            """;
    /** The kernel's table has a line of names and one of values. */
    private static final String OUT_OF_ORDER = "awk '$1 == \"TcpExt:\" { if (at) print $at; for (i = 2; i <= NF; i++) if ($i == \"TCPOFOQueue\") at = i }' /proc/net/netstat";

    private SlowLane() {}

    /** What this host lacks for one, and what to do; empty: nothing. */
    public static Optional<String> missing(Host host) throws IOException {
        return Optional.of(host.run("command -v tc >/dev/null || echo 'needs tc: apt install iproute2'")).filter(said -> !said.isEmpty());
    }

    static Held open(HostedNode from, Collection<HostedNode> to) throws IOException {
        return Held.on(from.host(), OPEN, "close", to.stream().map(HostedNode::ip).toArray(String[]::new));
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

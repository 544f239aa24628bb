package io.minos.nemesis.network;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nftables rules that bring every TCP connection between {@link Namespaces} to the relay, and make the relay's
 * connections look like the dialer's own. Addresses carry what Java cannot ask or tell the kernel, since it has neither
 * SO_ORIGINAL_DST nor IP_TRANSPARENT:
 *
 * <pre>
 * node A dials        A → B:port
 *   at the switch     A → 253.N.high.low:gate        high.low is the port, and the gate is that of the link A→B
 *   at the border     253.N.high.low → relay:gate
 * the relay dials     relay → 253.N.a.b:port         a and b number the nodes
 *   at the switch     A → B:port
 * </pre>
 *
 * <p>That takes two namespaces because each translates a destination only once, and because newer kernels let no rule
 * in a user namespace rewrite a header in any other way.
 *
 * <p>A gate accepts every connection, but a dial to a closed port must be refused. So a SYN first visits the dialed
 * node, untracked. If a socket listens there, the node returns it to the switch, which now redirects it; otherwise the
 * node's kernel refuses it as usual.
 */
final class Redirection {
    /** Tells the relay's SYN from a visiting one, after the border and the switch. */
    private static final int RELAY_TTL_AT_NODE = Namespaces.RELAY_TTL - 2;

    private final Namespaces namespaces;
    private final List<String> nodes;
    /** The address at which this process dials each node that may move. */
    private final Map<String, String> fixed = new LinkedHashMap<>();

    /** @param nodes in the order of the namespaces, at the addresses that this process dials */
    Redirection(Namespaces namespaces, List<NodeAddress> nodes) {
        this.namespaces = namespaces;
        this.nodes = nodes.stream().map(NodeAddress::name).toList();
        nodes.forEach(node -> fixed.put(node.name(), node.client().getAddress().getHostAddress()));
        fixed.entrySet().removeIf(node -> node.getValue().equals(address(node.getKey())));
    }

    /** Returns what an outlet dials to reach this port in the name of the link's dialer. */
    InetSocketAddress onwards(Way link, int port) {
        return new InetSocketAddress(alias(link), port);
    }

    /** Returns the port that was dialed, from the address that a gate sees; empty if the switch did not send it. */
    OptionalInt dialedPort(InetAddress source) {
        byte[] bytes = source.getAddress();
        int high = Byte.toUnsignedInt(bytes[2]);
        int low = Byte.toUnsignedInt(bytes[3]);
        return source.getHostAddress().equals(namespaces.relayed(high, low))
                ? OptionalInt.of(high << 8 | low)
                : OptionalInt.empty();
    }

    /** Returns the rules of the switch. Its last chain drops whatever TCP would pass between nodes in another way. */
    String ofSwitch(Map<Way, InetSocketAddress> gates) {
        var visits = new StringBuilder();
        for (String node : nodes) {
            visits.append("iifname n" + (nodes.indexOf(node) + 1) + " ip saddr " + address(node)
                    + " ip daddr NODES tcp flags syn / syn,ack notrack\n");
        }
        var destinations = new StringBuilder();
        var sources = new StringBuilder();
        fixed.forEach((node, dialed) ->
                destinations.append("iifname uplink ip daddr " + dialed + " dnat to " + address(node) + "\n"));
        gates.forEach((link, gate) -> {
            // The first 32 bits of a TCP header end with the port that is dialed. Newer versions of nft take such a
            // number for an address only as part of a concatenation.
            destinations.append("ip saddr " + address(link.from()) + " ip daddr " + address(link.to()) + " meta l4proto"
                    + " tcp dnat ip addr . port to @th,0,32 & 0xffff | " + relayedPrefix() + " . " + gate.getPort()
                    + "\n");
            destinations.append("iifname uplink ip daddr " + alias(link) + " dnat to " + address(link.to()) + "\n");
            sources.append("ip saddr " + namespaces.ownAddress() + " ct original ip daddr " + alias(link) + " snat to "
                    + address(link.from()) + "\n");
        });
        return """
                table ip minos {
                  chain visit {
                    type filter hook prerouting priority raw;
                    VISITS
                    ip saddr NODES ip daddr NODES tcp flags rst,ack / rst,ack tcp sequence 0 notrack
                  }
                  chain destinations {
                    type nat hook prerouting priority dstnat;
                    DESTINATIONS
                  }
                  chain sources {
                    type nat hook postrouting priority srcnat;
                    SOURCES
                  }
                  chain no_bypass {
                    type filter hook forward priority filter;
                    ip saddr NODES ip daddr NODES meta l4proto tcp ct state != untracked drop
                  }
                }
                """.replace("VISITS", visits)
                .replace("DESTINATIONS", destinations)
                .replace("SOURCES", sources)
                .replace("NODES", allAddresses());
    }

    /** Returns the rules of the border, which moves the dialed port from the destination to the source. */
    String ofBorder() {
        return """
                table ip minos {
                  chain destinations {
                    type nat hook prerouting priority dstnat;
                    iifname inside ip daddr RELAYED/16 dnat to OWN
                  }
                  chain sources {
                    type nat hook postrouting priority srcnat;
                    ct status dnat snat to ct original ip daddr
                  }
                }
                """.replace("RELAYED", namespaces.relayed(0, 0)).replace("OWN", namespaces.ownAddress());
    }

    /**
     * Returns the rules of a node. They send a visiting SYN back if a socket listens for it, and count the dials that
     * seek these ports of other nodes on the loopback interface.
     */
    String ofNode(List<Integer> foreignPorts) {
        return """
                table ip minos {
                  counter hit {}
                  chain loopback {
                    type filter hook output priority filter;
                    MISDIRECTED
                  }
                  chain visit {
                    type filter hook prerouting priority raw;
                    iifname != lo ip saddr NODES ip ttl != TTL tcp flags syn / syn,ack goto bounce
                  }
                  chain bounce {
                    socket transparent { 0, 1 } dup to SWITCH drop
                  }
                }
                """.replace("NODES", allAddresses())
                .replace("TTL", Integer.toString(RELAY_TTL_AT_NODE))
                .replace("SWITCH", namespaces.switchAddress())
                .replace(
                        "MISDIRECTED",
                        foreignPorts.stream()
                                .map(port -> "ip daddr 127.0.0.0/8 tcp dport " + port + " counter name hit\n")
                                .collect(Collectors.joining()));
    }

    /** Returns 253.N.0.0 as a number. */
    private long relayedPrefix() {
        return Stream.of(namespaces.relayed(0, 0).split("\\."))
                .mapToLong(Long::parseLong)
                .reduce(0, (high, low) -> high << Byte.SIZE | low);
    }

    private String allAddresses() {
        return nodes.stream().map(this::address).collect(Collectors.joining(", ", "{ ", " }"));
    }

    private String address(String node) {
        return namespaces.address(nodes.indexOf(node));
    }

    private String alias(Way link) {
        return namespaces.relayed(nodes.indexOf(link.from()) + 1, nodes.indexOf(link.to()) + 1);
    }
}

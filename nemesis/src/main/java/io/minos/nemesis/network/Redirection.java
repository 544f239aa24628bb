package io.minos.nemesis.network;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The nftables rules by which the switch of {@link Namespaces} brings every TCP connection between nodes to the relay,
 * and makes the relay's connections look like the dialer's own.
 *
 * <pre>
 * node A dials B:port        the switch makes it   253.N.high.low → gate of A→B    high.low is the port
 * outlet dials 253.N.a.b:port   the switch makes it   A → B:port                   a and b number the nodes
 * </pre>
 *
 * <p>Addresses carry what Java cannot ask or tell the kernel, since it has neither SO_ORIGINAL_DST nor IP_TRANSPARENT.
 *
 * <p>A gate accepts every connection, but a dial to a closed port must be refused. So a SYN first visits the dialed
 * node, marked and untracked. If a socket listens there, the node returns it to the switch, which now redirects it;
 * otherwise the node's kernel refuses it as usual.
 */
final class Redirection {
    /** A code point for local use (RFC 2474 §6), which marks a SYN on its visit. */
    private static final int VISITING = 0x3f;

    private final Namespaces namespaces;
    private final List<String> nodes;

    /** @param nodes their names, in the order of the namespaces */
    Redirection(Namespaces namespaces, List<String> nodes) {
        this.namespaces = namespaces;
        this.nodes = List.copyOf(nodes);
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
        return source.getHostAddress().equals(namespaces.relayed(high, low)) ? OptionalInt.of(high << 8 | low)
                : OptionalInt.empty();
    }

    /** Returns the rules of the switch. Its last chain drops whatever TCP would pass between nodes in another way. */
    String ofSwitch(Map<Way, InetSocketAddress> gates) {
        var toGates = new StringBuilder();
        var fromOutlets = new StringBuilder();
        gates.forEach((link, gate) -> {
            String from = address(link.from());
            String to = address(link.to());
            toGates.append("ip saddr " + from + " ip daddr " + to + " meta l4proto tcp dnat to "
                    + namespaces.ownAddress() + ":" + gate.getPort() + "\n");
            toGates.append("ip daddr " + alias(link) + " dnat to " + to + "\n");
            fromOutlets.append("ct original ip daddr " + alias(link) + " snat to " + from + "\n");
        });
        return """
                table ip minos {
                  chain visit {
                    type filter hook prerouting priority raw;
                    ip saddr NODES ip daddr NODES tcp flags syn / syn,ack ip dscp != VISITING ip dscp set VISITING notrack
                    ip saddr NODES ip daddr NODES tcp flags rst,ack / rst,ack tcp sequence 0 notrack
                  }
                  chain destinations {
                    type nat hook prerouting priority dstnat;
                    TO_GATES
                  }
                  chain sources {
                    type nat hook postrouting priority srcnat;
                    FROM_OUTLETS
                    ct status dnat goto port_into_source
                  }
                  chain port_into_source {
                    ip saddr set RELAYED
                    PORT_BITS
                    snat to ip saddr
                  }
                  chain no_bypass {
                    type filter hook forward priority filter;
                    ip saddr NODES ip daddr NODES meta l4proto tcp ct state != untracked drop
                  }
                }
                """.replace("NODES", allAddresses()).replace("VISITING", Integer.toString(VISITING))
                .replace("TO_GATES", toGates).replace("FROM_OUTLETS", fromOutlets)
                .replace("RELAYED", namespaces.relayed(0, 0)).replace("PORT_BITS", portBits());
    }

    /** Returns the rules of each node, which send a visiting SYN back if a socket listens for it. */
    String ofNode() {
        return """
                table ip minos {
                  chain visit {
                    type filter hook prerouting priority raw;
                    iifname eth0 ip dscp VISITING tcp flags syn / syn,ack socket transparent { 0, 1 } dup to SWITCH drop
                  }
                }
                """.replace("VISITING", Integer.toString(VISITING)).replace("SWITCH", namespaces.switchAddress());
    }

    /** nft copies no port into an address, so this does it bit by bit. */
    private static String portBits() {
        return IntStream.range(0, Short.SIZE).map(bit -> 1 << bit)
                .mapToObj(bit -> "meta l4proto tcp ct original proto-dst & " + bit + " != 0 ip saddr set ip saddr | 0.0."
                        + (bit >> 8) + "." + (bit & 0xff))
                .collect(Collectors.joining("\n"));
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

package io.minos.scenarios.cluster.attach.etcd;

import io.minos.nemesis.network.HostedNode;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The hosts of members that run already, whose packet filters can break the network between them. Only what goes to and from the members' peer URLs is touched. */
final class MemberHosts {
    private static final String FIND = ShellScripts.read(MemberHosts.class, "find-member.sh");
    private static final Pattern FOUND = Pattern.compile("(?m)^(at|closed) ([0-9.]+)$");

    private MemberHosts() {}

    /**
     * Changes nothing on them yet.
     *
     * @param peerUrls of each member, in the order of the hosts
     * @param filtersPackets whether a fault must tell the members apart by their addresses
     * @throws ScenarioException a host cannot be reached, is not its member's, or lacks what a fault needs; one line
     */
    static List<HostedNode> find(Hosts hosts, Map<String, URI> peerUrls, boolean filtersPackets) {
        List<HostedNode> nodes = new ArrayList<>();
        Set<InetAddress> addresses = new HashSet<>();
        peerUrls.forEach((node, url) -> {
            Hosts.Place place = hosts.places().get(nodes.size());
            try {
                Host host = Host.through(place.words());
                InetSocketAddress peer = peer(host, place.address(), url);
                if (filtersPackets && peer.getAddress().isLoopbackAddress()) {
                    throw new IOException("network faults cannot tell members on loopback addresses apart, since all"
                            + " connect from 127.0.0.1; use command faults, or rehearse with --target etcd");
                } else if (filtersPackets && !addresses.add(peer.getAddress())) {
                    throw new IOException("faults of the network need an address for each member, and it shares "
                            + peer.getHostString());
                }
                nodes.add(new HostedNode(new NodeAddress(node, peer, peer), host));
            } catch (IOException e) {
                throw new ScenarioException(node + " (" + place.run() + "): " + e.getMessage());
            }
        });
        return nodes;
    }

    /** Returns a sentence for each host that still has nftables tables with this prefix, or cannot be asked. */
    static List<String> rulesLeft(List<HostedNode> nodes, String tables) {
        List<String> left = new ArrayList<>();
        for (HostedNode node : nodes) {
            String name = node.address().name();
            try {
                node.host()
                        .run("nft list tables")
                        .lines()
                        .filter(line -> line.contains(tables))
                        .forEach(table -> left.add(name + " still has rules; run there: nft delete " + table));
            } catch (IOException e) {
                left.add(name + " may still have the nftables tables " + tables + "*: " + e.getMessage());
            }
        }
        return left;
    }

    private static InetSocketAddress peer(Host host, Optional<String> given, URI url) throws IOException {
        String name = given.orElse(url.getHost());
        Matcher found = FOUND.matcher(host.run(FIND, name, String.format(Locale.ROOT, "%04X", url.getPort())));
        if (!found.find()) {
            throw new IOException(
                    given.isPresent()
                            ? "this host does not have the address " + name + ": correct its address or its prefix"
                            : "the member listens to its peers at " + name + ":" + url.getPort()
                                    + ", which is not on this host: name the hosts in the order of the URLs,"
                                    + " or give its address");
        } else if (found.group(1).equals("closed")) {
            throw new IOException("nothing on this host listens on the member's peer port " + url.getPort()
                    + ": give a prefix that leads into the member's network");
        }
        return new InetSocketAddress(InetAddress.getByName(found.group(2)), url.getPort());
    }
}

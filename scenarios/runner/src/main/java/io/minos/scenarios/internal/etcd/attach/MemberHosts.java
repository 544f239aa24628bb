package io.minos.scenarios.internal.etcd.attach;

import io.minos.nemesis.internal.shell.ShellScripts;
import io.minos.nemesis.network.HostedNode;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.process.Host;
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
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The hosts of members that run already, whose packet filters can break the network between them. Only what goes to and from the members' peer URLs is touched. */
final class MemberHosts {
    private static final String FIND = ShellScripts.read(MemberHosts.class, "find-member.sh");
    private static final Pattern FOUND = Pattern.compile("(?m)^at ([0-9.]+)$");

    private MemberHosts() {}

    /**
     * Changes nothing on them yet.
     *
     * @param peerUrls of each member, in the order of the hosts
     * @throws ScenarioException a host cannot be reached, is not its member's, or lacks what a fault needs; one line
     */
    static List<HostedNode> find(Hosts hosts, Map<String, URI> peerUrls) {
        List<HostedNode> nodes = new ArrayList<>();
        Set<InetAddress> addresses = new HashSet<>();
        peerUrls.forEach((node, url) -> {
            Hosts.Place place = hosts.places().get(nodes.size());
            try {
                Host host = Host.through(place.words());
                InetSocketAddress peer = peer(host, place.address().orElse(url.getHost()), url.getPort());
                if (!addresses.add(peer.getAddress())) {
                    throw new IOException("faults of the network need an address for each member, and it shares " + peer.getHostString());
                }
                nodes.add(new HostedNode(new NodeAddress(node, peer, peer), host));
            } catch (IOException e) {
                throw new ScenarioException(node + " (" + place.run() + "): " + e.getMessage());
            }
        });
        return nodes;
    }

    private static InetSocketAddress peer(Host host, String name, int port) throws IOException {
        Matcher found = FOUND.matcher(host.run(FIND, name, String.format(Locale.ROOT, "%04X", port)));
        if (!found.find()) {
            throw new IOException("the member listens to its peers at " + name + ":" + port + ", which is not on this host: name the hosts in the order of the URLs, or give its address");
        }
        return new InetSocketAddress(InetAddress.getByName(found.group(1)), port);
    }
}

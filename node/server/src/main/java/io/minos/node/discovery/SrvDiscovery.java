package io.minos.node.discovery;

import io.minos.node.config.DiscoveryOptions;
import io.minos.node.config.PeerUrls;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.naming.NamingException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the members in DNS, where each SRV record is one member (etcd 3.4, pkg/srv). */
public final class SrvDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");

    private SrvDiscovery() {}

    /** Returns the cluster, in which the other members have numbers until they publish their names. */
    public static SortedMap<String, List<URI>> cluster(DiscoveryOptions.Srv srv, String name, List<URI> advertised)
            throws DiscoveryException {
        SortedMap<String, List<URI>> cluster = new TreeMap<>();
        List<URI> own = new ArrayList<>();
        cluster.put(name, own);
        List<URI> urls = peerUrls(srv);
        int number = 0;
        for (URI url : urls) {
            List<URI> atAddress = advertised.stream()
                    .filter(ours -> address(ours).equals(address(url)))
                    .toList();
            if (atAddress.isEmpty()) {
                while (cluster.containsKey(String.valueOf(number))) {
                    number++;
                }
                cluster.put(String.valueOf(number), List.of(url));
            } else if (atAddress.get(0).getScheme().equals(url.getScheme())) {
                own.add(url);
            } else {
                throw new DiscoveryException(
                        "bootstrap at " + url + " from DNS has scheme mismatch with expected peer " + atAddress.get(0));
            }
        }
        if (own.isEmpty()) {
            throw new DiscoveryException("cannot find local etcd member \"" + name + "\" in SRV records: none of "
                    + urls + " resolves to --initial-advertise-peer-urls " + advertised);
        }
        return cluster;
    }

    /** Returns at least one URL. As in etcd, a target without an address is skipped. */
    public static List<URI> peerUrls(DiscoveryOptions.Srv srv) throws DiscoveryException {
        String suffix = (srv.serviceName().isEmpty() ? "" : "-" + srv.serviceName()) + "._tcp." + srv.domain();
        List<URI> urls = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String scheme : List.of("http", "https")) {
            String service = (scheme.equals("https") ? "_etcd-server-ssl" : "_etcd-server") + suffix;
            try {
                for (String target : SrvRecords.targets(service)) {
                    usable(scheme + "://" + target).ifPresent(urls::add);
                }
            } catch (NamingException failed) {
                problems.add("; the lookup of " + service + " failed: " + failed.getExplanation());
            }
        }
        if (urls.isEmpty()) {
            throw new DiscoveryException("error querying DNS SRV records: found no member under _etcd-server" + suffix
                    + " or _etcd-server-ssl" + suffix + String.join("", problems));
        }
        LOG.info("discovery: got bootstrap from DNS for etcd-server at {}{}", urls, String.join("", problems));
        return urls;
    }

    private static Optional<URI> usable(String text) throws DiscoveryException {
        if (PeerUrls.wellFormed(List.of(text)).isEmpty()) {
            throw new DiscoveryException("invalid URL: an SRV record names " + text + ", which has no valid host name");
        }
        URI url = URI.create(text);
        if (address(url).isEmpty()) {
            LOG.warn("discovery: {} is left out of the cluster, because its host has no address", url);
            return Optional.empty();
        }
        return Optional.of(url);
    }

    private static Optional<String> address(URI url) {
        try {
            return Optional.of(InetAddress.getByName(url.getHost()).getHostAddress() + ":" + url.getPort());
        } catch (UnknownHostException unknown) {
            return Optional.empty();
        }
    }
}

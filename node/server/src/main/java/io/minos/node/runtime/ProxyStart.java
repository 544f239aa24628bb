package io.minos.node.runtime;

import io.minos.node.config.DiscoveryOptions;
import io.minos.node.config.NodeConfig;
import io.minos.node.config.ProxyOptions;
import io.minos.node.config.TlsOptions;
import io.minos.node.discovery.DiscoveryException;
import io.minos.node.discovery.SrvDiscovery;
import io.minos.node.discovery.TokenDiscovery;
import io.minos.node.proxy.ProxyClusterFile;
import io.minos.node.proxy.ProxyServer;
import io.minos.node.tls.Tls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether a process is a member or a proxy, and starts the proxy (etcd 3.4, etcdmain/etcd.go). */
final class ProxyStart {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");

    private ProxyStart() {}

    /** Returns the configuration of a member, or nothing for a proxy. The data directory overrides the flags. */
    static Optional<NodeConfig> asMember(NodeConfig config) throws StartException {
        boolean wasMember = Files.isDirectory(config.dataDir().resolve("member"));
        boolean wasProxy = Files.isDirectory(config.dataDir().resolve("proxy"));
        if (wasMember && wasProxy) {
            throw new StartException(
                    "invalid datadir. Both member and proxy directories exist in " + config.dataDir() + ": remove one");
        }
        if (wasMember || wasProxy) {
            String role = wasMember ? "member" : "proxy";
            LOG.info("the server is already initialized as {} before, starting as {}", role, role);
            return wasMember ? Optional.of(config) : Optional.empty();
        }
        if (config.proxy().orElse(ProxyOptions.DEFAULT).enabled()) {
            return Optional.empty();
        }
        if (config.discovery().orElse(null) instanceof DiscoveryOptions.Token token && token.fallsBackToProxy()) {
            Optional<NodeConfig> member = DiscoveryStart.resolve(config);
            if (member.isEmpty()) {
                LOG.warn("discovery cluster full, falling back to proxy");
            }
            return member;
        }
        return Optional.of(config);
    }

    static ProxyServer start(NodeConfig config) throws StartException, InterruptedException {
        try {
            Path made = config.dataDir().resolve("fixtures");
            var certificates = new ProxyServer.Certificates(
                    NodeTls.of(config).clients(),
                    Tls.open(forClientUrls(config), made.resolve("client"), config.listenClientUrls()),
                    Tls.open(config.peerTls(), made.resolve("peer"), config.listenPeerUrls()));
            List<URI> peerUrls = peerUrls(config);
            if (peerUrls.isEmpty()) {
                throw new StartException("--proxy requires --initial-cluster, --discovery or --discovery-srv");
            }
            LOG.info("proxy: using peer urls {}", peerUrls);
            return ProxyServer.start(config, peerUrls, certificates);
        } catch (IOException | DiscoveryException failed) {
            throw new StartException(String.valueOf(failed.getMessage()));
        }
    }

    /** As in etcd, the peer files stand in for missing client files, but only --auto-tls skips verification. */
    private static TlsOptions forClientUrls(NodeConfig config) {
        TlsOptions client = config.clientTls();
        TlsOptions peer = config.peerTls();
        boolean hasOwn = !client.isEmpty() || !client.clientCertFile().isEmpty() || client.auto();
        boolean peerHasFiles = !peer.isEmpty()
                || !peer.clientCertFile().isEmpty()
                || !peer.caFiles().isEmpty();
        return hasOwn || !peerHasFiles || peer.isEmpty() && peer.auto() ? client : peer;
    }

    private static List<URI> peerUrls(NodeConfig config) throws IOException, DiscoveryException, InterruptedException {
        List<URI> stored = new ProxyClusterFile(config.dataDir()).read();
        if (!stored.isEmpty()) {
            return stored;
        }
        DiscoveryOptions options = config.discovery().orElse(null);
        if (options instanceof DiscoveryOptions.Srv srv) {
            return SrvDiscovery.peerUrls(srv);
        }
        SortedMap<String, List<URI>> cluster = config.initialCluster();
        if (options instanceof DiscoveryOptions.Token token) {
            try (var discovery = new TokenDiscovery(token)) {
                cluster = discovery.observe();
            }
        }
        return cluster.values().stream().flatMap(List::stream).toList();
    }
}

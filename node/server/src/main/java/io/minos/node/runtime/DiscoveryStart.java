package io.minos.node.runtime;

import io.minos.node.config.DiscoveryOptions;
import io.minos.node.config.NodeConfig;
import io.minos.node.discovery.ClusterText;
import io.minos.node.discovery.DiscoveryException;
import io.minos.node.discovery.SrvDiscovery;
import io.minos.node.discovery.StateFile;
import io.minos.node.discovery.TokenDiscovery;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Replaces a member's discovery flags with the cluster that they lead to. The result is stored, so that every later
 * start, even after a crash during the first one, behaves as with {@code --initial-cluster}.
 */
final class DiscoveryStart {
    private DiscoveryStart() {}

    /** Returns the configuration of a member, and fails if the cluster is full. */
    static NodeConfig member(NodeConfig config) throws StartException {
        return resolve(config)
                .orElseThrow(() -> new StartException("discovery: cluster is full: add this member with "
                        + "'etcdctl member add' and start it without --discovery, or use a new discovery token"));
    }

    /** Returns nothing if the cluster is full without this member. */
    static Optional<NodeConfig> resolve(NodeConfig config) throws StartException {
        var stored = new StateFile(config.dataDir().resolve("discovered-cluster"));
        try {
            if (DataDirectory.at(config.dataDir(), config.walDir()).identity().isPresent()) {
                Optional<String> text = stored.read();
                return Optional.of(config.withInitialCluster(
                        text.isEmpty()
                                ? config.initialCluster()
                                : ClusterText.parse(text.get(), stored.path().toString())));
            }
            Optional<SortedMap<String, List<URI>>> cluster = discover(config);
            if (cluster.isPresent()) {
                stored.write(ClusterText.of(cluster.get()));
            }
            return cluster.map(config::withInitialCluster);
        } catch (IOException | DiscoveryException failed) {
            throw new StartException(String.valueOf(failed.getMessage()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new StartException("interrupted during discovery");
        }
    }

    private static Optional<SortedMap<String, List<URI>>> discover(NodeConfig config)
            throws IOException, DiscoveryException, InterruptedException, StartException {
        // A registration cannot be withdrawn, so the flags are checked first.
        String self = ClusterText.of(config.initialCluster());
        ClusterText.parse(self, "--name and --initial-advertise-peer-urls");
        Start.checkBootstrap(config);
        NodeTls.of(config);
        DiscoveryOptions options = config.discovery().orElseThrow();
        if (options instanceof DiscoveryOptions.Srv srv) {
            return Optional.of(SrvDiscovery.cluster(srv, config.name(), config.advertisePeerUrls()));
        }
        if (!config.newCluster()) {
            throw new StartException("discovery URL should not be set when joining existing initial cluster");
        }
        try (var discovery = new TokenDiscovery((DiscoveryOptions.Token) options)) {
            return discovery.join(
                    config.memberId(), self, new StateFile(config.dataDir().resolve("discovery-id")));
        }
    }
}

package io.minos.node.runtime;

import io.minos.node.config.NodeConfig;
import io.minos.node.config.Version;
import java.net.URI;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a member says when it has got there. Scripts that start an etcd wait for its very words: they are here, with ours beside them. */
final class Milestones {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");
    private static final String CLUSTER_VERSION =
            Version.ETCD_CLUSTER.substring(0, Version.ETCD_CLUSTER.lastIndexOf('.'));

    private Milestones() {}

    /** Before it is said that there is no space, it is said how much there is. */
    static void quota(NodeConfig config, StorageQuota quota) {
        LOG.info("{} {}", config.name(), quota.line());
    }

    /** The cluster knows the member's name and addresses. */
    static void published(NodeConfig config, MemberIdentity self) {
        LOG.info("{} enabled capabilities for version {}", config.name(), CLUSTER_VERSION);
        if (config.log().json()) {
            LOG.info(
                    "{} published local member to cluster through raft",
                    config.name()); // etcd's words with --logger=zap
        } else {
            String urls =
                    config.advertiseClientUrls().stream().map(URI::toString).collect(Collectors.joining(" "));
            LOG.info(
                    "{} published {Name:{} ClientURLs:[{}]} to cluster {}",
                    config.name(),
                    config.name(),
                    urls,
                    self.cluster());
        }
    }

    static void serves(NodeConfig config, MemberIdentity self) {
        LOG.info("{} ready to serve client requests", config.name());
        LOG.info(
                "{} member={} cluster={} serves clients at {}, peers at {}",
                config.name(),
                self.member(),
                self.cluster(),
                config.listenClientUrls(),
                config.listenPeerUrls());
    }
}

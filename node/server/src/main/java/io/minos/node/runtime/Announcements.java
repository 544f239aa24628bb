package io.minos.node.runtime;

import io.minos.node.apply.Command;
import io.minos.node.config.Version;
import io.minos.node.replica.Publication;
import io.minos.node.replica.Published;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when a member proposes its name and URLs, and when a leader proposes the cluster's version (etcd 3.4,
 * etcdserver/server.go, publish and monitorVersions). A new cluster of one member thus has etcd's four entries: the
 * member's addition, the leader's empty entry, and these two. Only the thread that steps the replica calls it.
 */
final class Announcements {
    /** A proposal can get lost on its way to the leader, and clients wait for it. */
    static final Duration FOLLOWER_RETRY = Duration.ofMillis(500);

    private final Publication publication;
    private final Duration leaderRetry;
    private long proposedInTerm;
    private long retryAtNanos;

    /** @param leaderRetry is long, because a leader's own proposal is in its log unless it was refused */
    Announcements(Publication publication, Duration leaderRetry) {
        this.publication = publication;
        this.leaderRetry = leaderRetry;
    }

    /** Returns the commands to propose now, in their order. */
    List<Command> due(Published now, String clusterVersion, long nowNanos) {
        boolean isLeader = now.raft().leader() == publication.memberId();
        boolean needsVersion = isLeader && clusterVersion.isEmpty();
        boolean isOnItsWay = now.raft().term() == proposedInTerm && nowNanos - retryAtNanos < 0;
        if (now.raft().leader() == 0 || isOnItsWay || !needsVersion && publication.stands(now)) {
            return List.of();
        }
        proposedInTerm = now.raft().term();
        retryAtNanos = nowNanos + (isLeader ? leaderRetry : FOLLOWER_RETRY).toNanos();
        List<Command> commands = new ArrayList<>();
        if (needsVersion) { // It comes first, because clients are served as soon as the publication is applied.
            commands.add(
                    Command.newBuilder().setClusterVersion(Version.ETCD_CLUSTER).build());
        }
        publication.due(now).ifPresent(commands::add);
        return commands;
    }
}

package io.minos.node.runtime;

import io.minos.node.replica.Effects;
import io.minos.node.transport.PeerTransport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out what a step wants done, each kind on its own thread; the loop never waits. */
final class EffectExecutor implements Consumer<Effects> {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");

    private final String name;
    private final PeerTransport transport;
    private final PeerStats peerStats;
    private final Heartbeats heartbeats;
    private final WalThread wal;
    private final SnapshotWork snapshots;
    private final Consumer<Effects> replies;

    /** @param replies tells callers and watchers, after the step */
    EffectExecutor(
            String name,
            PeerTransport transport,
            PeerStats peerStats,
            Heartbeats heartbeats,
            WalThread wal,
            SnapshotWork snapshots,
            Consumer<Effects> replies) {
        this.name = name;
        this.transport = transport;
        this.peerStats = peerStats;
        this.heartbeats = heartbeats;
        this.wal = wal;
        this.snapshots = snapshots;
        this.replies = replies;
    }

    @Override
    public void accept(Effects effects) {
        peerStats.sent(effects.sends());
        heartbeats.sent(effects.sends(), System.nanoTime());
        // Lines come first, so that no vote takes effect without a record in the log.
        effects.trace().forEach(line -> LOG.info("{} {}", name, line));
        transport.sendAll(effects.sends());
        effects.persists().forEach(wal::persist);
        replies.accept(effects);
        effects.releases().forEach(wal::release);
        snapshots.begin(effects);
    }
}

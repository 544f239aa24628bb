package io.minos.node.runtime;

import com.google.protobuf.ByteString;
import io.minos.node.apply.StateMachine;
import io.minos.node.metrics.Metrics;
import io.minos.node.raft.Message;
import io.minos.node.raft.SnapshotMark;
import io.minos.node.raft.SnapshotPart;
import io.minos.node.raft.SnapshotSend;
import io.minos.node.replica.Effects;
import io.minos.node.replica.Event;
import io.minos.node.snapshot.FileSnapshotStore;
import io.minos.node.transport.PeerTransport;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Snapshots on their way to the disk, from it and to peers: one after the other, on a thread of their own. */
final class SnapshotWork {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");
    private static final int PART_BYTES = 1 << 20;

    private final String name;
    private final long memberId;
    private final FileSnapshotStore snapshots;
    private final PeerTransport transport;
    private final Executor thread;
    private final Consumer<Event> events;
    private final Metrics metrics;

    SnapshotWork(
            String name,
            long memberId,
            FileSnapshotStore snapshots,
            PeerTransport transport,
            Executor thread,
            Consumer<Event> events,
            Metrics metrics) {
        this.name = name;
        this.memberId = memberId;
        this.snapshots = snapshots;
        this.transport = transport;
        this.thread = thread;
        this.events = events;
        this.metrics = metrics;
    }

    void begin(Effects effects) {
        effects.snapshots().forEach(save -> thread.execute(() -> save(save)));
        effects.snapshotSends().forEach(send -> thread.execute(() -> send(send)));
        effects.snapshotParts().forEach(part -> thread.execute(() -> store(part)));
    }

    /** Older ones may go once the log itself begins at {@code durable}; some stay, a follower may be in the middle of one. */
    void prune(SnapshotMark durable, int snapshotsMax) {
        thread.execute(() -> {
            try {
                snapshots.prune(durable, snapshotsMax - 1);
            } catch (IOException failed) {
                LOG.warn("{} could not delete old snapshots: {}", name, failed.getMessage());
            }
        });
    }

    private void save(Effects.SaveSnapshot save) {
        LOG.info("{} is saving a snapshot at index {}", name, save.mark().index());
        long begun = System.nanoTime();
        try {
            snapshots.save(save.mark(), save.state()::writeTo);
            metrics.snapshotSaved(System.nanoTime() - begun);
            LOG.info("{} saved a snapshot at index {}", name, save.mark().index());
            events.accept(new Event.SnapshotSaved(save.mark()));
        } catch (IOException failed) {
            LOG.warn(
                    "{} could not save a snapshot at index {}, will try again: {}",
                    name,
                    save.mark().index(),
                    failed.getMessage());
            events.accept(new Event.SnapshotFailed(save.mark()));
        }
    }

    private void send(SnapshotSend send) {
        try {
            ByteString data = snapshots.read(send.mark(), send.offset(), PART_BYTES);
            boolean last = send.offset() + data.size() >= snapshots.fileBytes(send.mark());
            transport.send(new Message.InstallSnapshot(
                    memberId, send.to(), send.term(), send.mark(), send.offset(), data, last));
        } catch (IOException gone) {
            LOG.warn(
                    "{} could not read the snapshot at index {} for a peer: {}",
                    name,
                    send.mark().index(),
                    gone.getMessage());
            events.accept(new Event.SnapshotSendFailed(send.to()));
        }
    }

    private void store(SnapshotPart part) {
        try {
            snapshots.receive(part.mark(), part.offset(), part.data(), part.last());
            events.accept(new Event.SnapshotPartStored(
                    part.mark(), part.offset() + part.data().size()));
            if (part.last()) {
                try (InputStream in = snapshots.open(part.mark())) {
                    StateMachine state = StateMachine.restore(in);
                    // The profile takes this line for the start of the installation.
                    LOG.info(
                            "{} received a snapshot at index {}",
                            name,
                            part.mark().index());
                    events.accept(new Event.SnapshotReceived(part.mark(), state));
                }
            }
        } catch (IOException failed) {
            LOG.warn(
                    "{} could not store a part of the snapshot at index {}: {}",
                    name,
                    part.mark().index(),
                    failed.getMessage());
            events.accept(new Event.SnapshotPartFailed(part.mark()));
        }
    }
}

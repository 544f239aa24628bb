package io.minos.scenarios.store.zookeeper;

import io.minos.checker.history.Kv;
import io.minos.checker.history.WatchStream;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.scenarios.store.PrefixWatch;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;

/**
 * Follows a prefix as a cache of ZooKeeper does: a persistent recursive watch says which nodes have changed, and the
 * client reads them and reports their values as events.
 */
final class TreeWatch {
    /** What the client's event thread passes on, in the order in which it arrived. */
    private sealed interface Message {}

    private record Changed(String key) implements Message {}

    private record Read(List<OpResult> results) implements Message {}

    private record Ended() implements Message {}

    private final Session session;
    private final Requests requests;
    private final String prefix;
    private final PrefixWatch stream;
    private final BlockingQueue<Message> messages = new LinkedBlockingQueue<>();
    private final PendingChanges changes = new PendingChanges();

    TreeWatch(Session session, Requests requests, String prefix, PrefixWatch stream) {
        this.session = session;
        this.requests = requests;
        this.prefix = prefix;
        this.stream = stream;
    }

    /** Returns when the watch has ended. ZooKeeper keeps no old values, so a start in the past gets the newest ones. */
    void follow(long startRevision) throws KeeperException, InterruptedException {
        stream.afterEnd(() -> {
            messages.add(new Ended());
            session.end();
        });
        session.client().addWatch("/", this::notified, AddWatchMode.PERSISTENT_RECURSIVE);
        long now = session.zxid();
        stream.created(now);
        requests.keys(prefix).forEach(changes::notified);
        List<String> reading = List.of();
        while (true) {
            if (reading.isEmpty()) {
                reading = changes.beginRead();
                if (!reading.isEmpty()) {
                    read(reading);
                }
            }
            Message message = messages.take();
            if (message instanceof Changed change) {
                changes.notified(change.key());
            } else if (message instanceof Read read) {
                report(
                        changes.endRead(requests.kvs(reading, read.results())),
                        startRevision == 0 ? now + 1 : startRevision);
                reading = List.of();
            } else {
                return;
            }
        }
    }

    /** ZooKeeper documents that a persistent watch misses what happens while its client is disconnected. */
    private void notified(WatchedEvent event) {
        if (event.getState() != Watcher.Event.KeeperState.SyncConnected) {
            stream.broken(new CallError("disconnected", false, ""));
        } else if (event.getPath() != null
                && event.getPath().lastIndexOf('/') > 0
                && Requests.key(event.getPath()).startsWith(prefix)) {
            messages.add(new Changed(Requests.key(event.getPath())));
        }
    }

    private void read(List<String> keys) {
        session.client()
                .multi(
                        keys.stream().map(key -> Op.getData(Requests.path(key))).toList(),
                        (code, path, context, results) -> {
                            Outcome<List<OpResult>> outcome = Session.answered(code, results);
                            outcome.success().ifPresent(found -> messages.add(new Read(found)));
                            outcome.problem().ifPresent(stream::broken);
                        },
                        null);
    }

    private void report(List<Kv> kvs, long firstRevision) {
        List<WatchStream.WatchEvent> events = kvs.stream()
                .filter(kv -> kv.mod() >= firstRevision)
                .map(kv -> new WatchStream.WatchEvent(false, kv, null))
                .toList();
        if (!events.isEmpty()) {
            stream.events(events);
        }
    }
}

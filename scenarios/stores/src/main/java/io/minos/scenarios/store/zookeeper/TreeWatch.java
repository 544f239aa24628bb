package io.minos.scenarios.store.zookeeper;

import io.minos.checker.history.Kv;
import io.minos.checker.history.WatchStream;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.scenarios.store.PrefixWatch;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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
 * client reads them. A client is notified of a change before it can read it. So if no other node's notification comes
 * before the response to such a read, the client has every change up to that response, and reports them as events.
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
    private final Map<String, Long> reported = new HashMap<>();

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
        Set<String> changed = new TreeSet<>(requests.keys(prefix));
        List<String> reading = List.of();
        while (true) {
            if (reading.isEmpty() && !changed.isEmpty()) {
                reading = List.copyOf(changed);
                read(reading);
            }
            Message message = messages.take();
            if (message instanceof Changed change) {
                changed.add(change.key());
            } else if (message instanceof Read read) {
                if (changed.size() == reading.size()) {
                    report(requests.kvs(reading, read.results()), startRevision == 0 ? now + 1 : startRevision);
                    changed.clear();
                }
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
        } else if (event.getPath() != null && event.getPath().lastIndexOf('/') > 0 && Requests.key(event.getPath()).startsWith(prefix)) {
            messages.add(new Changed(Requests.key(event.getPath())));
        }
    }

    private void read(List<String> keys) {
        session.client().multi(keys.stream().map(key -> Op.getData(Requests.path(key))).toList(), (code, path, context, results) -> {
            Outcome<List<OpResult>> outcome = Session.answered(code, results);
            outcome.success().ifPresent(found -> messages.add(new Read(found)));
            outcome.problem().ifPresent(stream::broken);
        }, null);
    }

    private void report(List<Kv> kvs, long firstRevision) {
        List<WatchStream.WatchEvent> events = kvs.stream()
                .filter(kv -> kv.mod() >= firstRevision && kv.mod() != reported.getOrDefault(kv.key(), 0L))
                .sorted(Comparator.comparingLong(Kv::mod)).map(kv -> new WatchStream.WatchEvent(false, kv, null)).toList();
        events.forEach(event -> reported.put(event.kv().key(), event.revision()));
        if (!events.isEmpty()) {
            stream.events(events);
        }
    }
}

package io.minos.scenarios.bench.plainstore;

import static io.minos.scenarios.bench.plainstore.PlainJson.list;
import static io.minos.scenarios.bench.plainstore.PlainJson.object;
import static io.minos.scenarios.bench.plainstore.PlainJson.string;
import static io.minos.scenarios.bench.plainstore.WriteBatch.KEY;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * A node's state under one lock. It advances by updates, each with an index: an entry has changes, and a snapshot has
 * pages. An update is durable before anyone sees it.
 */
final class PlainNode {
    private static final int BACKLOG_ENTRIES = 100;

    private final CachedTable table = new CachedTable();
    private final LeaseKeeper leases = new LeaseKeeper();
    private final Map<Long, Map<String, Object>> backlog = new HashMap<>();
    private final Map<BlockingQueue<Map<String, Object>>, String> watches = new HashMap<>();
    private final DurableFiles files;
    private long index;

    PlainNode(DurableFiles files) {
        this.files = files;
    }

    synchronized void recover() throws IOException {
        for (Map<String, Object> update : files.load()) {
            if ((Long) update.get("index") > index) apply(update);
        }
        checkpoint(); // It drops a torn record, and saves what the last process wrote but did not sync.
    }

    synchronized void perform(Map<String, Object> request, Map<String, Object> response) throws RequestRefused {
        var batch = new WriteBatch(table);
        leases.perform(request, batch, response);
        commit(batch);
    }

    synchronized void expireLeases() {
        var batch = new WriteBatch(table);
        leases.expire(batch);
        commit(batch);
    }

    private void commit(WriteBatch batch) {
        if (!batch.changes.isEmpty()) accept(object("index", index + 1, "changes", batch.changes));
    }

    synchronized void accept(Map<String, Object> update) {
        try {
            files.append(update);
            apply(update);
            if (files.isLogLong()) checkpoint();
        } catch (IOException e) {
            PlainServer.crash(e);
        }
        notifyAll();
    }

    synchronized void checkpoint() {
        try {
            files.checkpoint(snapshot());
        } catch (IOException e) {
            PlainServer.crash(e);
        }
    }

    private Map<String, Object> snapshot() {
        return object("index", index, "pages", table.pages());
    }

    private void apply(Map<String, Object> update) {
        index = (Long) update.get("index");
        if (update.containsKey("pages")) {
            table.restore(list(update.get("pages")));
            watches.clear(); // They would miss the changes that the snapshot skips.
            return;
        }
        for (List<Object> change : PlainJson.<List<Object>>list(update.get("changes"))) {
            String row = string(change.get(0));
            table.put(row, change.get(1));
            publish(row, change.get(1));
        }
        backlog.put(index, update);
        backlog.remove(index - BACKLOG_ENTRIES);
    }

    private void publish(String row, @Nullable Object value) {
        for (var watch : watches.entrySet()) {
            if (row.startsWith(KEY + watch.getValue())) {
                watch.getKey().add(object("type", "event", "key", row.substring(1), "value", value));
            }
        }
    }

    synchronized Long index() {
        return index;
    }

    /** Returns false if the node stops advancing before it has reached the index. */
    synchronized boolean await(long wanted) throws InterruptedException {
        while (index < wanted) {
            long before = index;
            wait(PlainServer.HEARTBEAT_MILLIS);
            if (index == before) return false;
        }
        return true;
    }

    /** Returns what a replica at this index needs next, or an empty heartbeat. */
    synchronized Map<String, Object> updateAfter(long reached) throws InterruptedException {
        long next = reached + 1;
        if (!await(next)) return object();
        return backlog.containsKey(next) ? backlog.get(next) : snapshot();
    }

    synchronized void watch(BlockingQueue<Map<String, Object>> events, String prefix) {
        watches.put(events, prefix);
    }

    synchronized boolean isWatching(BlockingQueue<Map<String, Object>> events) {
        return watches.containsKey(events);
    }

    synchronized void unwatch(BlockingQueue<Map<String, Object>> events) {
        watches.remove(events);
    }
}

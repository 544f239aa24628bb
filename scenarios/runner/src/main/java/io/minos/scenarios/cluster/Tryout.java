package io.minos.scenarios.cluster;

import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.scenarios.store.Journal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Finds out what a node answers, where the load alone may ask too little of it in so short a time. */
final class Tryout {
    private final Journal journal;
    private final AtomicLong written = new AtomicLong();

    Tryout(Journal journal) {
        this.journal = journal;
    }

    boolean takesWrites(String node, Store client) {
        var write = new Operation.Write(SystemUnderTest.OWN_PREFIX + "taken-by-" + node, "w" + written.getAndIncrement());
        return journal.perform(node, client, write).join().success().isPresent();
    }

    /** A full store refuses to write, and reads and deletes. If it has alarms, each node must list the same. */
    CompletableFuture<?> full(String node, Store client, boolean hasAlarms) {
        String key = SystemUnderTest.OWN_PREFIX + "full-" + node;
        CompletableFuture<?> listed = hasAlarms ? journal.perform(node, client, new Operation.Administration.Alarms()) : CompletableFuture.completedFuture(key);
        return listed.thenCompose(alarms -> journal.perform(node, client, new Operation.Read(key)))
                .thenCompose(read -> journal.perform(node, client, new Operation.Write(key, "w" + written.getAndIncrement())))
                .thenCompose(write -> journal.perform(node, client, new Operation.Delete(key)));
    }
}

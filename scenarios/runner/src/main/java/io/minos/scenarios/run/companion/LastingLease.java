package io.minos.scenarios.run.companion;

import io.minos.checker.history.Action;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.rule.lease.LeaseWorkload;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.run.recovery.ProbeClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Renews one lease through the nodes in turn for the whole load. If an outage ends it, another takes its place. */
public final class LastingLease implements AutoCloseable {
    /** The generators' ids begin at a million. */
    private static final long IDS_FROM = 500_000;
    /** It outlasts most outages, and ends while the final reads still wait for leases. */
    private static final int TTL_SECONDS_MIN = 8;

    private static final long RENEW_MILLIS = 500;

    private final LeaseWorkload workload;
    private final List<String> nodes;
    private final ProbeClient client;
    private final CountDownLatch ending = new CountDownLatch(1);
    private final CompletableFuture<Void> holder;
    private int turn;

    public LastingLease(LeaseWorkload workload, List<String> nodes, ProbeClient client) {
        this.workload = workload;
        this.nodes = nodes;
        this.client = client;
        holder = CompletableFuture.runAsync(
                () -> {
                    long id = IDS_FROM;
                    do {
                        hold(id++);
                    } while (goesOn());
                },
                task -> Daemons.start("lasting-lease", task));
    }

    /** Its key is under the prefix of the workload, whose clients read it all the time. */
    private void hold(long id) {
        String prefix = workload.prefix() + id + "/";
        if (send(new LeaseAction.Grant(id, Math.max(TTL_SECONDS_MIN, workload.ttlSeconds())))
                        .isEmpty()
                || send(new LeaseAction.Put(id, prefix + 0, "v" + id)).isEmpty()) {
            return;
        }
        while (goesOn()) {
            if (send(new LeaseAction.KeepAlive(id)).equals(Optional.of(new LeaseAction.KeepAlive(id, 0L)))) return;
        }
        send(new Action.Range(prefix));
        send(new LeaseAction.Revoke(id));
    }

    private Optional<Action> send(Action request) {
        return client.attempt(nodes.get(turn++ % nodes.size()), Operation.request(request))
                .map(Answer::told);
    }

    private boolean goesOn() {
        try {
            return !ending.await(RENEW_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Reads the key once more and revokes the lease. That takes a few timeouts of a request at most. */
    @Override
    public void close() {
        ending.countDown();
        holder.join();
    }
}

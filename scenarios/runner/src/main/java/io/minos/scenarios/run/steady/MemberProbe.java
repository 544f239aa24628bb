package io.minos.scenarios.run.steady;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostProcess;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Asks one member for its status and for a read, past the faults. Neither request changes anything, and neither is
 * recorded, so the measures of service count only what clients did. One thread may use each of the two requests.
 */
final class MemberProbe implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    /** So many failures of a short timeout have shown an outage. Later reads leave a slow store more time. */
    private static final int QUICK_READS = 3;

    /** What became of a status request. */
    enum Status {
        ANSWERED,
        /** The member is dead or frozen, refuses connections, or has not answered what needs no other member. */
        FAILED,
        /** The request has timed out, perhaps because the member waited for its peers. */
        TIMED_OUT
    }

    private final String node;
    private final Capabilities cluster;
    private final @Nullable SystemUnderTest store;
    private final @Nullable Operation read;
    private final Duration clientTimeout;
    private @Nullable Store connection;
    private int failedReads;
    private Duration readTimeout = TIMEOUT;

    /** @param store is null if Minos has no client of its own for this member */
    MemberProbe(String node, Capabilities cluster, @Nullable SystemUnderTest store, Duration clientTimeout) {
        this.node = node;
        this.cluster = cluster;
        this.store = store;
        this.clientTimeout = clientTimeout;
        read = store == null ? null : readOf(store).orElse(null);
    }

    private static Optional<Operation> readOf(SystemUnderTest store) {
        // All members get the same key, so that they depend on the same shard.
        return store.answers(F.READ)
                ? Optional.of(Operation.request(new Action.Read(SystemUnderTest.OWN_PREFIX + "steady")))
                : store.probes().stream().filter(Operation::readOnly).findFirst();
    }

    Status status() {
        long sentNanos = System.nanoTime();
        if (cluster.nodes().answers(node, TIMEOUT)) return Status.ANSWERED;
        boolean isRefused = System.nanoTime() - sentNanos < TIMEOUT.toNanos() / 2;
        return isRefused || cluster.nodes().answersAlone(node) || isFrozen() ? Status.FAILED : Status.TIMED_OUT;
    }

    private boolean isFrozen() {
        OptionalLong pid = cluster.pid(node);
        try {
            return pid.isPresent()
                    && cluster.nodes().machine(node).equals(Host.HERE)
                    && HostProcess.of(Host.HERE, pid.getAsLong()).states().startsWith("T");
        } catch (IOException e) {
            return false; // The process has ended, so the next request is refused.
        }
    }

    boolean canRead() {
        return read != null;
    }

    /** Returns whether a read through the member has succeeded. */
    boolean read() {
        if (store == null || read == null) return false;
        if (connection == null) connection = store.connectDirectly(node, readTimeout);
        if (connection.perform(read).join().success().isPresent()) {
            failedReads = 0;
            return true;
        }
        close();
        readTimeout = ++failedReads >= QUICK_READS && clientTimeout.compareTo(TIMEOUT) > 0 ? clientTimeout : TIMEOUT;
        return false;
    }

    /** Closes the connection of the reads. The next read connects again. */
    @Override
    public void close() {
        if (connection != null) connection.disconnect();
        connection = null;
    }
}

package io.minos.scenarios.cluster;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.client.CallError;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.cluster.WriteProbe;
import io.minos.scenarios.scenario.workload.WorkloadProbes;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.StoreNodes;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Writes to single nodes on behalf of faults. What the checks need of it goes into the history. */
final class StoreWriteProbe implements WriteProbe {

    private final ClusterSpec spec;
    private final Roster roster;
    private final StoreNodes store;
    private final Function<String, Store> connection;
    private final Journal journal;
    private final WorkloadProbes probes;
    private final AtomicLong written = new AtomicLong();

    /** @param connection connects to a node past all network faults */
    StoreWriteProbe(
            ClusterSpec spec,
            Roster roster,
            StoreNodes store,
            Function<String, Store> connection,
            Journal journal,
            WorkloadProbes probes) {
        this.spec = spec;
        this.roster = roster;
        this.store = store;
        this.connection = connection;
        this.journal = journal;
        this.probes = probes;
    }

    @Override
    public boolean takesWrites(String node) {
        return tryWrite(node).isEmpty();
    }

    /** Returns the error of a write. A store without plain keys gets a workload's probe, and without one no error. */
    private Optional<CallError> tryWrite(String node) {
        Optional<Operation> write = spec.program().answers(F.WRITE)
                ? Optional.of(Operation.request(write("taken-by-" + node)))
                : probes.get().stream().findFirst();
        return write.flatMap(request -> {
            Store client = connection.apply(node);
            return journal.perform(node, client, request)
                    .whenComplete((outcome, failure) -> client.disconnect())
                    .join()
                    .problem();
        });
    }

    private Action.Write write(String key) {
        return new Action.Write(SystemUnderTest.OWN_PREFIX + key, "w" + written.getAndIncrement());
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return spec.program().answers(F.WRITE)
                ? store.put(node, key, value)
                : tryWrite(node).map(CallError::toString);
    }

    /** While an alarm is raised, this also probes every node, because the load may send too little in that time. */
    @Override
    public Set<String> noSpaceAlarms() {
        Set<String> full = store.full();
        if (!full.isEmpty()) {
            roster.alive()
                    .filter(roster.founders()::contains)
                    .map(member -> probeWhileFull(member.name()))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return full;
    }

    /** A full store refuses writes, and serves reads and deletes. If it has alarms, each node must list the same. */
    private CompletableFuture<?> probeWhileFull(String node) {
        Store client = connection.apply(node);
        Action.Write write = write("full-" + node);
        CompletableFuture<?> listed = spec.program().answers(F.ALARMS)
                ? journal.perform(node, client, Operation.request(new Action.Administration.Alarms()))
                : CompletableFuture.completedFuture(node);
        return listed.thenCompose(
                        alarms -> journal.perform(node, client, Operation.request(new Action.Read(write.key()))))
                .thenCompose(read -> journal.perform(node, client, Operation.request(write)))
                .thenCompose(
                        refused -> journal.perform(node, client, Operation.request(new Action.Delete(write.key()))))
                .whenComplete((outcome, failure) -> client.disconnect());
    }

    @Override
    public boolean hasSmallQuota() {
        return spec.hasSmallQuota();
    }

    @Override
    public void recoverSpace(String ballastPrefix) throws IOException {
        store.makeRoom(ballastPrefix);
    }
}

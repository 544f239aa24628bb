package io.minos.scenarios.store.sql.mariadb;

import io.minos.checker.check.Guarantees;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.scenarios.store.sql.jdbc.AsynchronousCommits;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Derives the guarantees from the servers' variables. The profiles give the sources.
 *
 * @param isolation the level that clients ask for
 * @param values returns the values that the nodes have for a variable, of which the weakest counts
 */
record MariaDbGuarantees(String isolation, Function<String, Stream<String>> values) {
    private static final String SNAPSHOTS = "innodb_snapshot_isolation";
    private static final String FLUSH = "innodb_flush_log_at_trx_commit";
    private static final String SYNC_WAIT = "wsrep_sync_wait";
    /** The bits of {@code wsrep_sync_wait} for reads, updates and inserts, with or without the one for SHOW. */
    private static final String WAITS_ALWAYS = "7|15";

    static final List<String> VARIABLES = List.of(SNAPSHOTS, FLUSH, SYNC_WAIT);

    Guarantees ofServer(Guarantees usual) {
        var given = new Guarantees(
                usual.reads(),
                isolation.equals("repeatable-read") && hasSnapshots()
                        ? ConsistencyModel.SNAPSHOT_ISOLATION
                        : usual.isolation(),
                true,
                usual.faults(),
                usual.settle(),
                true,
                usual.detects(),
                usual.replicas());
        if (values.apply(FLUSH).anyMatch("0"::equals)) {
            given = AsynchronousCommits.weaken(given);
        }
        return values.apply(FLUSH).anyMatch("2"::equals) ? given.without("power-cut") : given;
    }

    Guarantees ofGalera(Guarantees usual) {
        boolean waits = values.apply(SYNC_WAIT).allMatch(bits -> bits.matches(WAITS_ALWAYS));
        ConsistencyModel strongest =
                hasSnapshots() ? ConsistencyModel.SNAPSHOT_ISOLATION : ConsistencyModel.READ_COMMITTED;
        return usual.at(
                waits ? usual.reads() : Guarantees.Reads.EVENTUAL,
                isolation.matches("repeatable-read|serializable") ? strongest : usual.isolation());
    }

    private boolean hasSnapshots() {
        return values.apply(SNAPSHOTS).allMatch(value -> value.matches("(?i)on|true|1"));
    }
}

package io.minos.scenarios.store.sql.postgres;

import io.minos.nemesis.fault.OperatorAction;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.RefusedException;
import io.minos.scenarios.store.RequestException;
import io.minos.scenarios.store.SimpleStore.Endpoint;
import io.minos.scenarios.store.sql.jdbc.SqlSession;
import io.minos.scenarios.store.sql.jdbc.SqlStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Does what an operator does, on connections that no network fault hits. */
record PostgresOperator(SqlStore store, Endpoint target) {
    private static final Duration POSITIONS_WITHIN = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 200;
    /**
     * Selects where a standby's WAL ends, once that is final. A restarted standby has no receive position until it has
     * replayed its own files, and one that is still connected may get WAL that a slow link has held back.
     */
    private static final String FINAL_POSITION = """
            SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'
            WHERE pg_is_in_recovery() AND pg_last_wal_receive_lsn() IS NOT NULL
              AND NOT EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')""";

    void perform(OperatorAction action) throws Exception {
        if (action == OperatorAction.PROMOTE) {
            promote();
            return;
        }
        try (SqlSession primary = primary()) {
            if (action == OperatorAction.SNAPSHOT) {
                primary.execute("CHECKPOINT");
                try (SqlSession own = store.connect(target)) {
                    own.execute("CHECKPOINT"); // A standby can only repeat a checkpoint of the primary.
                }
            } else {
                primary.execute("SET lock_timeout = '5s'");
                primary.execute((action == OperatorAction.COMPACT ? "VACUUM FREEZE " : "VACUUM FULL ")
                        + String.join(", ", primary.execute("SELECT relid::regclass FROM pg_stat_user_tables")));
            }
        }
    }

    String evidence(OperatorAction action) throws Exception {
        try (SqlSession primary = primary()) {
            return primary.execute(
                            switch (action) {
                                case SNAPSHOT ->
                                    "SELECT 'checkpoint at ' || checkpoint_lsn FROM pg_control_checkpoint()";
                                case COMPACT -> "SELECT sum(vacuum_count) || ' vacuums' FROM pg_stat_user_tables";
                                default ->
                                    "SELECT 'file ' || min(pg_relation_filenode(relid)) FROM pg_stat_user_tables";
                            })
                    .get(0);
        }
    }

    /**
     * Promotes the standby with the most WAL, after the primary was killed. Every standby must respond: a silent one
     * may be the only one with a synchronous commit, and could not follow a primary that is behind it.
     */
    private void promote() throws Exception {
        Map<NodePlace, Long> positions = new LinkedHashMap<>();
        long endNanos = System.nanoTime() + POSITIONS_WITHIN.toNanos();
        while (positions.size() < target.cluster().size() - 1) {
            if (System.nanoTime() - endNanos > 0) {
                throw new RefusedException("a promotion could lose commits, because not every standby reports the end"
                        + " of its WAL, only "
                        + positions.keySet().stream().map(NodePlace::name).toList());
            }
            Thread.sleep(POLL_MILLIS);
            targetFirst()
                    .forEach(node -> query(node, FINAL_POSITION)
                            .forEach(position -> positions.put(node, Long.valueOf(position))));
        }
        try (SqlSession best = connect(Collections.max(positions.keySet(), Comparator.comparing(positions::get)))) {
            best.execute("SELECT pg_promote(true, 10)");
        }
    }

    private SqlSession primary() throws RequestException, RefusedException {
        return connect(targetFirst().stream()
                .filter(node -> query(node, "SELECT pg_is_in_recovery()").contains("f"))
                .findFirst()
                .orElseThrow(() -> new RefusedException("no primary responds")));
    }

    private List<NodePlace> targetFirst() {
        return target.cluster().stream()
                .sorted(Comparator.comparing(node -> !node.name().equals(target.node())))
                .toList();
    }

    /** Returns no rows if the node does not respond. */
    private List<String> query(NodePlace node, String sql) {
        try (SqlSession session = connect(node)) {
            return session.execute(sql);
        } catch (SQLException | RequestException e) {
            return List.of();
        }
    }

    private SqlSession connect(NodePlace node) throws RequestException {
        return store.connect(new Endpoint(node.name(), node.client(), target.flags(), target.cluster()));
    }
}

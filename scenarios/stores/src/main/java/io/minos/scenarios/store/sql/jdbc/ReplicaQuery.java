package io.minos.scenarios.store.sql.jdbc;

import java.sql.SQLException;

/** Finds out whether a node is a replica. */
interface ReplicaQuery {
    /** Must not end the session's transaction. */
    boolean isReplica(SqlSession session) throws SQLException;
}

package io.minos.scenarios.store.sql.mariadb;

import io.minos.scenarios.store.sql.jdbc.SqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Tells whether one server of MariaDB or MySQL is a replica. A replica need not be {@code read_only}, which does not
 * bind an administrator anyway, and a write that conflicts with its source stops its replication. Thread-safe.
 */
final class ReplicationRole {
    private static final int SYNTAX_ERROR = 1064;
    private static final int PRIVILEGE_MISSING = 1227;
    /** These are for MariaDB, for MySQL since 8.0.22, and for older MySQL. */
    private static final List<String> SOURCES =
            List.of("SHOW ALL SLAVES STATUS", "SHOW REPLICA STATUS", "SHOW SLAVE STATUS");

    private final boolean isMariaDb;
    /** The statement that lists the server's sources; empty if the user may not. */
    private final Optional<String> sources;

    private volatile boolean wasReadOnly;

    ReplicationRole(SqlSession session, boolean isMariaDb) throws SQLException {
        this.isMariaDb = isMariaDb;
        sources = sources(session);
    }

    private static Optional<String> sources(SqlSession session) throws SQLException {
        for (String statement : SOURCES) {
            try {
                session.query(statement);
                return Optional.of(statement);
            } catch (SQLException e) {
                if (e.getErrorCode() == PRIVILEGE_MISSING) {
                    break;
                } else if (e.getErrorCode() != SYNTAX_ERROR) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether the server is writable, and hides whether it has a source. */
    boolean isUncertain() {
        return sources.isEmpty() && !wasReadOnly;
    }

    /** A stopped replica may be started again, so it counts as promoted only if it has also ceased to be read-only. */
    boolean isReplica(SqlSession session) throws SQLException {
        if (!session.query("SELECT @@global.read_only").get(0).get(0).matches("(?i)0|off")) {
            wasReadOnly = true;
            return true;
        } else if (sources.isPresent()) {
            return !session.query(sources.get()).isEmpty() && (!wasReadOnly || isApplying(session));
        }
        return isMariaDb && (isApplying(session) || (!wasReadOnly && hasReplicatedLast(session)));
    }

    private boolean isApplying(SqlSession session) throws SQLException {
        // MySQL has no such counter. The twelfth column of its list is Replica_SQL_Running.
        return isMariaDb
                ? session.query("SHOW GLOBAL STATUS LIKE 'Slaves_running'").stream()
                        .anyMatch(row -> !row.get(1).equals("0"))
                : session.query(sources.orElseThrow()).stream()
                        .anyMatch(row -> row.get(11).equals("Yes"));
    }

    /** Returns whether the server's last transaction came from a source. Any user may ask that. */
    private static boolean hasReplicatedLast(SqlSession session) throws SQLException {
        return session.isTrue("SELECT @@gtid_slave_pos <> '' AND @@gtid_slave_pos = @@gtid_current_pos");
    }
}

package io.minos.scenarios.store.sql.jdbc;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.verdict.Anomaly;
import io.minos.client.CallError;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.store.RefusedException;
import io.minos.scenarios.store.RequestException;
import io.minos.scenarios.store.SimpleStore;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** A connection to one node, on which each operation is one transaction that is never retried. */
public final class SqlSession implements AutoCloseable {
    private final Connection connection;
    private final SimpleStore.Endpoint endpoint;
    private final Dialect dialect;
    private final ClientSettings settings;
    private final SqlRows rows;
    private final ReplicaQuery role;
    private final boolean mayBeDemoted;
    private String level = "";
    private boolean mayBeReplica = true;
    private volatile boolean inTransaction;

    /** @param mayBeDemoted whether a connection to a primary can become one to a replica */
    SqlSession(SqlRows rows, SimpleStore.Endpoint endpoint, ReplicaQuery role, boolean mayBeDemoted) {
        this.rows = rows;
        this.endpoint = endpoint;
        this.role = role;
        this.mayBeDemoted = mayBeDemoted;
        connection = rows.connection();
        dialect = rows.dialect();
        settings = rows.settings();
    }

    public SimpleStore.Endpoint endpoint() {
        return endpoint;
    }

    SqlRows rows() {
        return rows;
    }

    /** Executes an operator's statement outside any transaction, and returns the first column of its rows. */
    public List<String> execute(String sql) throws SQLException {
        connection.setAutoCommit(true);
        return query(sql).stream().map(row -> row.get(0)).toList();
    }

    /** Executes a statement, within the transaction if there is one, and returns its rows. */
    public List<List<String>> query(String sql) throws SQLException {
        if (!inTransaction) {
            connection.setAutoCommit(true);
        }
        try (Statement statement = connection.createStatement()) {
            List<List<String>> found = new ArrayList<>();
            ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
            while (result != null && result.next()) {
                List<String> row = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(Objects.requireNonNullElse(result.getString(column), ""));
                }
                found.add(row);
            }
            return found;
        }
    }

    /** Returns whether a row of the query begins with a true value. */
    public boolean isTrue(String sql) throws SQLException {
        return query(sql).stream().anyMatch(row -> row.get(0).matches("(?i)t|true|1|on"));
    }

    /** Asks the node whether it is a replica now. */
    public boolean isReplica() throws SQLException {
        mayBeReplica = role.isReplica(this);
        return mayBeReplica;
    }

    Answer perform(Operation operation) throws RequestException, RefusedException, InterruptedException {
        Action request = operation.asked();
        boolean isTransaction = SqlRequests.TRANSACTIONS.contains(operation.f());
        boolean committing = false;
        try {
            boolean atReplica = (mayBeReplica || mayBeDemoted) && isReplica();
            if (atReplica && !isForReplicas(operation)) {
                throw new RefusedException("the node is a replica");
            }
            begin(atReplica ? dialect.atReplica(settings.isolation()) : settings.isolation(), isTransaction);
            var answer = new Answer(new SqlRequests(rows).respond(request));
            if (isTransaction && !request.readOnly() && rows.random().nextInt(100) < settings.rollbackPercent()) {
                throw new RequestException(new CallError("client-rollback", true, ""), !rollBack());
            }
            if (mayBeDemoted && !request.readOnly() && isReplica()) {
                throw new SQLException("the node has become a replica", "25006");
            }
            committing = true;
            connection.commit();
            inTransaction = false;
            return atReplica && !request.serializable() ? answer.ofReplica() : answer;
        } catch (SQLException e) {
            // Whatever the error says, a transaction without a COMMIT has failed.
            CallError error = dialect.classify(e);
            throw new RequestException(
                    new CallError(error.name(), !committing || error.definite(), error.detail()), !rollBack());
        }
    }

    /** Minos's own probes and final reads are for the primary, unless they ask for a node's own state. */
    private boolean isForReplicas(Operation operation) {
        Action request = operation.asked();
        return request.serializable()
                || (settings.replicaReads()
                        && request.readOnly()
                        && !operation.f().equals(F.FINAL_READ)
                        && !request.firstKey().startsWith(Anomaly.PROBE_PREFIX));
    }

    /** The checks of registers, sets and counters allow no dirty reads, so these run at read committed or above. */
    void begin(String wanted, boolean mayReadUncommitted) throws SQLException {
        String next = mayReadUncommitted || !wanted.equals(Dialect.LEVELS.get(0)) ? wanted : Dialect.LEVELS.get(1);
        if (!next.equals(level) && dialect.begin().stream().noneMatch(sql -> sql.contains(Dialect.LEVEL))) {
            connection.setTransactionIsolation(1 << Dialect.LEVELS.indexOf(next));
            level = next;
        }
        connection.setAutoCommit(false);
        inTransaction = true;
        for (String sql : dialect.begin()) {
            query(sql.replace(Dialect.LEVEL, next.replace('-', ' ').toUpperCase(Locale.ROOT)));
        }
    }

    /** Returns whether the connection can still be used. */
    boolean rollBack() {
        try {
            connection.rollback();
            inTransaction = false;
            return !connection.isClosed();
        } catch (SQLException e) {
            return false;
        }
    }

    /** JDBC lets a driver commit an open transaction when its connection is closed, but not when it is aborted. */
    @Override
    public void close() throws SQLException {
        try (connection) {
            if (inTransaction && dialect.abort()) {
                connection.abort(Runnable::run);
            }
        }
    }
}

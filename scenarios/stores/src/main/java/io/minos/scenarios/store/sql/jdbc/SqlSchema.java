package io.minos.scenarios.store.sql.jdbc;

import io.minos.checker.history.Kv;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.IntStream;

/** Creates and drops the tables of one run. It drops no table that it has not created. */
final class SqlSchema {
    private final String prefix;
    private final Set<String> created = new CopyOnWriteArraySet<>();

    SqlSchema(String prefix) {
        this.prefix = prefix;
    }

    List<String> tables(ClientSettings settings) {
        return IntStream.range(0, settings.tables())
                .mapToObj(index -> prefix + index)
                .toList();
    }

    /** Creates the tables anew if an earlier attempt has failed halfway. */
    void create(SqlSession session) throws SQLException {
        drop(session);
        for (String table : session.rows().tables()) {
            if (exists(session, table)) {
                throw new SQLException("the table " + table + " exists already");
            }
            created.add(table); // A statement whose response is lost may still create the table.
            for (String statement : session.rows().dialect().create()) {
                session.execute(statement.replace("{table}", table));
            }
        }
        rehearse(session);
    }

    /** A statement that the database always rejects would otherwise only make some transactions fail. */
    private static void rehearse(SqlSession session) throws SQLException {
        SqlRows all = session.rows();
        for (String upsert : all.settings().upserts()) {
            var rows = new SqlRows(
                    all.connection(),
                    all.dialect(),
                    ClientSettings.of(Map.of("upsert", upsert), all.dialect()),
                    all.tables(),
                    all.random());
            String key = "rehearsal/" + upsert + "/";
            try {
                session.begin(all.settings().isolation(), true);
                for (int i = 1; i <= 2; i++) {
                    rows.append(key + "a", Integer.toString(i));
                    rows.add(key + "b", i);
                    rows.write(key + "c", "v" + i);
                }
                rows.compareAndSet(key + "c", "v2", "v3");
                List<String> values = rows.list(key).stream().map(Kv::value).toList();
                if (!values.equals(List.of("1 2", "3", "v3"))) {
                    throw new SQLException("one transaction wrote a list, a counter and a register as [1 2, 3, v3]"
                            + " and then read " + values);
                }
            } catch (SQLException e) {
                throw new SQLException(
                        "a trial of the upsert " + upsert + " failed, by a fault of the dialect or of"
                                + " the database: " + e.getMessage(),
                        e.getSQLState(),
                        e.getErrorCode(),
                        e);
            } finally {
                session.rollBack();
            }
        }
    }

    /** The node must be no replica. The names are kept, since another node may still have the tables. */
    void drop(SqlSession session) throws SQLException {
        for (String table : present(session)) {
            session.execute("DROP TABLE " + table);
        }
    }

    /** Returns the tables of this run that the node has. */
    List<String> present(SqlSession session) throws SQLException {
        List<String> found = new ArrayList<>();
        for (String table : created) {
            if (exists(session, table)) {
                found.add(table);
            }
        }
        return found;
    }

    private static boolean exists(SqlSession session, String table) throws SQLException {
        Connection connection = session.rows().connection();
        connection.setAutoCommit(true);
        DatabaseMetaData database = connection.getMetaData();
        try (ResultSet tables = database.getTables(
                connection.getCatalog(),
                null,
                database.storesUpperCaseIdentifiers() ? table.toUpperCase(Locale.ROOT) : table,
                null)) {
            return tables.next();
        }
    }
}

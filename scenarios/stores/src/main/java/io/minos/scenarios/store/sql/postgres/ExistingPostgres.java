package io.minos.scenarios.store.sql.postgres;

import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.sql.jdbc.Dialect;
import io.minos.scenarios.store.sql.jdbc.ExistingDatabase;
import io.minos.scenarios.store.sql.jdbc.SqlSession;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A PostgreSQL that somebody else runs, perhaps behind a pooler whose server connections other clients share. */
public final class ExistingPostgres extends ExistingDatabase {
    /** The driver then names no prepared statement, and sends its application's name at the login and not by SET. */
    private static final String WITHOUT_SESSION_STATE = "prepareThreshold=0&assumeMinServerVersion=12";

    private static final List<String> PUBLICATIONS_OF_NEW_TABLES = List.of(
            "SELECT pubname FROM pg_publication WHERE puballtables",
            "SELECT pubname FROM pg_publication p JOIN pg_publication_namespace s ON s.pnpubid = p.oid"
                    + " JOIN pg_namespace n ON n.oid = s.pnnspid WHERE n.nspname = current_schema()");

    public ExistingPostgres(String name, Dialect dialect, AttachableStore.Request request) throws IOException {
        super(name, dialect, request);
    }

    /** The last value of a property in a URL overrides all others. */
    @Override
    protected String url(Endpoint endpoint) {
        String given = super.url(endpoint);
        return given + (given.contains("?") ? "&" : "?") + WITHOUT_SESSION_STATE;
    }

    /** Logical replication creates no tables, and a subscriber stops at the first row for one that it lacks. */
    @Override
    protected Optional<String> inspect(SqlSession session) throws SQLException {
        List<String> publications = new ArrayList<>();
        for (String query : PUBLICATIONS_OF_NEW_TABLES) {
            try {
                publications.addAll(session.execute(query));
            } catch (SQLException e) {
                // An older version, or another database with this protocol, lacks the catalog and its feature.
                if (!String.valueOf(e.getSQLState()).matches("42P01|0A000")) {
                    throw e;
                }
            }
        }
        return publications.stream()
                .findFirst()
                .map(
                        name -> "has the publication " + name + ", which would include"
                                + " Minos's tables and so stop its subscribers; attach to a database without such a publication");
    }
}

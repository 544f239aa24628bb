package io.minos.scenarios.store.sql.attach;

import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.sql.jdbc.ClientSettings;
import io.minos.scenarios.store.sql.jdbc.Dialect;
import io.minos.scenarios.store.sql.jdbc.ExistingDatabase;
import io.minos.scenarios.store.sql.mariadb.ExistingMariaDb;
import io.minos.scenarios.store.sql.postgres.ExistingPostgres;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Lets {@code --attach} take JDBC URLs. */
public final class JdbcAttachment implements AttachableStore {
    private static final String DIALECT = "dialect";

    @Override
    public String scheme() {
        return "jdbc";
    }

    @Override
    public boolean lacksOnlyScheme(String url) {
        return url.matches("(?is)(postgres(ql)?|mariadb|mysql|sqlite|sqlserver)://.*");
    }

    @Override
    public StoreProgram attach(AttachableStore.Request request) throws IOException {
        List<String> names = request.urls().values().stream()
                .map(url -> url.split(":", -1)[1])
                .distinct()
                .toList();
        if (names.size() > 1 || !names.get(0).matches("[\\w-]{1,40}")) {
            throw new IOException("give JDBC URLs of one database, such as jdbc:postgresql://localhost/test");
        }
        String family = names.get(0).equals("mysql") ? "mariadb" : names.get(0);
        Dialect dialect = Dialect.of(family, request.flags().getOrDefault(DIALECT, ""));
        for (Map.Entry<String, String> rule : dialect.refusedUrls().entrySet()) {
            if (request.urls().values().stream()
                    .anyMatch(Pattern.compile(rule.getKey()).asPredicate())) {
                throw new IOException("the JDBC URL cannot be used: " + rule.getValue());
            }
        }
        for (String name : ClientSettings.serverFlags(request.flags()).keySet()) {
            if (!name.equals(DIALECT)) {
                throw new IOException(name + " is not a setting for an existing database; there are " + DIALECT + ", "
                        + String.join(", ", ClientSettings.defaults(dialect).keySet()));
            }
        }
        try {
            if (ClientSettings.of(request.flags(), dialect).replicaReads()
                    && request.urls().size() == 1) {
                throw new IOException("replica-reads needs the URLs of the primary and of a replica");
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        return switch (family) {
            case "mariadb" -> new ExistingMariaDb(names.get(0), dialect, request);
            case "postgresql" -> new ExistingPostgres(family, dialect, request);
            default -> new ExistingDatabase(family, dialect, request);
        };
    }
}

package io.minos.scenarios.store.sql.attach;

import static io.minos.scenarios.store.sql.attach.Bystander.eventually;
import static io.minos.scenarios.store.sql.attach.Bystander.refusal;
import static io.minos.scenarios.store.sql.attach.Bystander.sql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Attaches to a primary behind PgBouncer in transaction mode, and to its standby. */
@Tag("programs")
@Timeout(180)
class AttachedPostgresTest {
    private static final String PROGRAMS = "for bin in /usr/lib/postgresql/*/bin; do PATH=$bin:$PATH; done; ";

    @TempDir
    static Path directory;

    private static Bystander owner;
    private static String pool;
    private static String standby;

    @BeforeAll
    static void start() throws Exception {
        owner = new Bystander(directory);
        assumeTrue(Files.isDirectory(Path.of("/usr/lib/postgresql")), "postgres is not installed");
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/pgbouncer")), "pgbouncer is not installed");
        Files.writeString(directory.resolve("password"), Bystander.PASSWORD);
        owner.shell(PROGRAMS + "initdb -D d1 -U admin --pwfile=password -A md5 --no-sync; cp -a d1 d2;"
                + " touch d2/standby.signal");
        int port = Bystander.freePort();
        server("d1", port);
        standby = server(
                "d2 -c primary_conninfo='host=127.0.0.1 user=admin port=" + port + " password=" + Bystander.PASSWORD
                        + "'",
                Bystander.freePort());
        int pooled = Bystander.freePort();
        Files.writeString(directory.resolve("users"), "\"admin\" \"" + Bystander.PASSWORD + "\"\n");
        Files.write(
                directory.resolve("pool.ini"),
                List.of(
                        "[databases]",
                        "postgres = host=127.0.0.1 port=" + port,
                        "[pgbouncer]",
                        "listen_addr = 127.0.0.1",
                        "listen_port = " + pooled,
                        "unix_socket_dir =",
                        "auth_type = md5",
                        "auth_file = users",
                        "pool_mode = transaction",
                        "default_pool_size = 3",
                        "server_round_robin = 1"));
        owner.start("exec /usr/sbin/pgbouncer pool.ini");
        pool = served(pooled);
        sql(pool, "CREATE TABLE theirs (k SERIAL)");
        assertReplicates();
    }

    private static String server(String options, int port) throws IOException {
        owner.start(PROGRAMS + "exec postgres -h 127.0.0.1 -k '' -F -p " + port + " -D " + options);
        return served(port);
    }

    private static String served(int port) {
        String url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
        eventually(() -> sql(url, "SELECT 1"));
        return url;
    }

    @AfterAll
    static void stop() {
        owner.close();
    }

    private static void assertReplicates() throws SQLException {
        List<String> rows = sql(pool, "INSERT INTO theirs DEFAULT VALUES", "TABLE theirs");
        eventually(() -> assertThat(sql(standby, "TABLE theirs")).isEqualTo(rows));
    }

    /** The pool gives its server connections out in turn, so this sees each. */
    private static Set<String> state() throws SQLException {
        String query = "SELECT name || '=' || setting FROM pg_settings UNION SELECT k::text FROM theirs"
                + " UNION SELECT statement FROM pg_prepared_statements UNION SELECT relname FROM pg_class";
        Set<String> state = new TreeSet<>(sql(pool, query, query, query));
        state.addAll(sql(standby, query));
        return state;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void data_sessions_and_replication_are_as_before(boolean interrupted) throws Exception {
        Set<String> before = state();

        String console = interrupted
                ? owner.runAndInterrupt(pool)
                : owner.runToEnd(standby + "," + pool + "?prepareThreshold=1");

        assertThat(state()).hasSameElementsAs(before);
        assertReplicates();
        assertThat(console).contains("Removed: the run's data (tables: minos_");
    }

    @Test
    void a_standby_alone_is_refused() throws IOException {
        assertThat(refusal("admin", standby)).contains("each URL leads to a replica");
    }

    @ParameterizedTest
    @CsvSource({"ALL TABLES, true", "TABLES IN SCHEMA public, true", "TABLE theirs, false"})
    void a_publication_that_would_include_the_tables_is_refused(String scope, boolean refused) throws Exception {
        sql(pool, "CREATE PUBLICATION feed FOR " + scope);
        try {
            assertThat(refusal("admin", pool)).matches(refused ? "n1 has the publication feed, .*" : "");
        } finally {
            sql(pool, "DROP PUBLICATION feed");
        }
    }
}

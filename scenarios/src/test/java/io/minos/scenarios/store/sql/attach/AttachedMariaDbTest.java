package io.minos.scenarios.store.sql.attach;

import static io.minos.scenarios.store.sql.attach.Bystander.eventually;
import static io.minos.scenarios.store.sql.attach.Bystander.refusal;
import static io.minos.scenarios.store.sql.attach.Bystander.sql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.history.Action;
import io.minos.client.operation.Operation;
import io.minos.scenarios.store.RefusedException;
import io.minos.scenarios.store.RequestException;
import io.minos.scenarios.store.SimpleStore;
import io.minos.scenarios.store.sql.jdbc.SqlSession;
import io.minos.scenarios.store.sql.jdbc.SqlStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Attaches to a primary and its replica, as an administrator whom {@code read_only} does not stop. */
@Tag("programs")
@Timeout(180)
class AttachedMariaDbTest {
    private static final String GALERA = "/usr/lib/galera/libgalera_smm.so";
    private static final Operation WRITE = Operation.request(new Action.Write("r/1", "v"));

    @TempDir
    static Path directory;

    private static Bystander owner;
    private static String primary;
    private static String replica;

    @BeforeAll
    static void start() throws Exception {
        owner = new Bystander(directory);
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/mariadbd")), "mariadbd is not installed");
        Files.writeString(directory.resolve("own.sql"), """
                FLUSH PRIVILEGES;
                CREATE DATABASE t;
                CREATE TABLE t.theirs (k SERIAL);
                GRANT ALL ON *.* TO admin IDENTIFIED BY 'PW';
                GRANT ALL ON t.* TO app IDENTIFIED BY 'PW';
                """.replace("PW", Bystander.PASSWORD));
        owner.shell("mkdir d1; { echo 'CREATE DATABASE IF NOT EXISTS mysql;'; echo 'USE mysql;';"
                + " cat /usr/share/m*/m*_system_tables.sql own.sql; } | " + mariadbd(1)
                + " --bootstrap; cp -r d1 d2; cp -r d1 d3");
        int port = Bystander.freePort();
        primary = server(1, port, "");
        replica = server(2, Bystander.freePort(), "");
        sql(
                replica,
                "CHANGE MASTER TO master_host = '127.0.0.1', master_port = " + port
                        + ", master_user = 'admin', master_password = '" + Bystander.PASSWORD + "'");
    }

    private static String mariadbd(int id) {
        return "exec /usr/sbin/mariadbd --no-defaults --innodb-log-file-size=8M --datadir=\"$PWD/d" + id + "\"";
    }

    private static String server(int id, int port, String options) throws IOException {
        owner.start(mariadbd(id) + " --socket= --bind-address=127.0.0.1 --skip-name-resolve --log-bin=bin"
                + " --binlog-format=ROW --server-id=" + id + " --port=" + port + options);
        String url = "jdbc:mariadb://127.0.0.1:" + port + "/t";
        eventually(() -> sql(url, "SELECT * FROM theirs"));
        return url;
    }

    @AfterAll
    static void stop() {
        owner.close();
    }

    @BeforeEach
    void replicate() throws SQLException {
        sql(primary, "SET GLOBAL read_only = 0");
        sql(replica, "SET GLOBAL read_only = 0", "START SLAVE");
        assertReplicates();
    }

    private static void assertReplicates() throws SQLException {
        List<String> rows = sql(primary, "INSERT INTO theirs VALUES ()", "SELECT * FROM theirs");
        eventually(() -> assertThat(sql(replica, "SELECT * FROM theirs")).isEqualTo(rows));
    }

    private static List<List<String>> state() throws SQLException {
        String[] queries = {
            "SHOW TABLES",
            "SELECT * FROM theirs",
            "SHOW GLOBAL STATUS LIKE 'Com_kill'",
            "SHOW GLOBAL VARIABLES WHERE Variable_name NOT LIKE 'gtid%'"
        };
        return List.of(sql(primary, queries), sql(replica, queries), sql(replica, "SELECT @@gtid_binlog_state"));
    }

    private static SqlSession session(SqlStore store, String node) throws RequestException {
        return store.connect(new SimpleStore.Endpoint(node, new InetSocketAddress(0), Map.of(), List.of()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void data_settings_and_replication_are_as_before(boolean interrupted) throws Exception {
        sql(replica, "SET GLOBAL read_only = " + interrupted);
        List<List<String>> before = state();

        String console =
                interrupted ? owner.runAndInterrupt(primary + "," + replica) : owner.runToEnd(replica + "," + primary);

        assertThat(state()).isEqualTo(before);
        assertReplicates();
        assertThat(console).contains("Removed: the run's data (tables: minos_");
    }

    @ParameterizedTest
    @CsvSource({"admin, DO 0", "admin, STOP SLAVE", "app, DO 0", "app, STOP SLAVE"})
    void a_writable_replica_alone_is_refused(String user, String statement) throws Exception {
        sql(replica, statement);

        assertThat(refusal(user, replica)).contains("each URL leads to a replica");
        assertThat(refusal(user, primary)).isEmpty();
    }

    @Test
    void a_user_who_cannot_see_the_sources_needs_read_only_replicas() throws Exception {
        assertThat(refusal("app", primary, replica)).contains("grant it SLAVE MONITOR");
        sql(replica, "SET GLOBAL read_only = 1");
        assertThat(refusal("app", primary, replica)).isEmpty();
    }

    @Test
    void a_url_of_mysql_needs_neither_a_driver_nor_a_dialect() throws Exception {
        SqlStore store = Bystander.attach("app", primary.replace("mariadb", "mysql"));
        assertThat(store.refusal(Map.of())).isEmpty();
        try (SqlSession session = session(store, "n1")) {
            store.setUp(session);
            store.tearDown(session);
        }
    }

    @Test
    void open_connections_follow_a_switchover_and_tables_on_a_stopped_replica_are_reported() throws Exception {
        sql(replica, "SET GLOBAL read_only = 1");
        SqlStore store = Bystander.attach("admin", primary, replica);
        assertThat(store.refusal(Map.of())).isEmpty();
        try (SqlSession first = session(store, "n1");
                SqlSession second = session(store, "n2")) {
            store.setUp(first);
            store.perform(first, WRITE);

            sql(primary, "SET GLOBAL read_only = 1");
            assertThatThrownBy(() -> store.perform(first, WRITE)).isInstanceOf(RefusedException.class);
            sql(replica, "SET GLOBAL read_only = 0");
            assertThat(second.isReplica()).isTrue();
            sql(replica, "STOP SLAVE");
            assertThat(second.isReplica()).isFalse();

            sql(replica, "SET GLOBAL read_only = 1");
            sql(primary, "SET GLOBAL read_only = 0");
            assertThatThrownBy(() -> store.tearDown(first)).hasMessageContaining("n2 still has tables");
            assertThatThrownBy(() -> store.tearDown(second)).hasMessageContaining("n2 still has tables");
            replicate();
            store.tearDown(second);
        }
    }

    @Test
    void a_connection_that_is_closed_during_a_statement_sends_no_kill_and_commits_nothing() throws Exception {
        List<List<String>> before = state();
        SqlStore store = Bystander.attach("admin", primary);
        assertThat(store.refusal(Map.of())).isEmpty();
        try (SqlSession holder = session(store, "n1")) {
            store.setUp(holder);
            String tables = store.facts().get("tables");
            holder.execute("LOCK TABLES " + tables.replace(",", " WRITE,") + " WRITE");
            SqlSession blocked = session(store, "n1");
            var write = new FutureTask<>(() -> store.perform(blocked, WRITE));
            new Thread(write).start();
            eventually(() -> assertThat(sql(primary, "SHOW PROCESSLIST")).contains("Waiting for table metadata lock"));

            var closing = new Thread(new FutureTask<>(() -> {
                blocked.close(); // This may wait for the statement.
                return null;
            }));
            closing.start();
            eventually(() -> assertThat(closing.getState()).isNotEqualTo(Thread.State.RUNNABLE));

            holder.execute("UNLOCK TABLES");
            assertThat(write).failsWithin(Duration.ofSeconds(60));
            assertThat(holder.execute("SELECT k FROM " + tables.replace(",", " UNION SELECT k FROM")))
                    .isEmpty();
            store.tearDown(holder);
        }
        eventually(() -> assertThat(sql(replica, "SHOW TABLES")).isEqualTo(sql(primary, "SHOW TABLES")));
        assertThat(state().get(0)).isEqualTo(before.get(0));
    }

    @Test
    void galera_is_judged_by_its_own_variables() throws Exception {
        assumeTrue(Files.exists(Path.of(GALERA)), "galera-4 is not installed");
        String peer = "127.0.0.1:" + Bystander.freePort();
        String url = server(
                3,
                Bystander.freePort(),
                " --wsrep-on --wsrep-provider=" + GALERA
                        + " --wsrep-cluster-address=gcomm:// --innodb-snapshot-isolation=OFF --wsrep-node-address="
                        + peer
                        + " --wsrep-provider-options='gcache.size=4M;gmcast.listen_addr=tcp://" + peer + "'");

        assertThat(weaknesses(primary)).isEqualTo("transactions are serializable");
        assertThat(weaknesses(url)).contains("reads are eventual", "read-committed");
        String stronger = url + "?sessionVariables=wsrep_sync_wait=7,innodb_snapshot_isolation=ON";
        assertThat(owner.runToEnd(stronger)).contains("weaker guarantees: transactions are snapshot-isolation");
        assertThat(sql(url, "SHOW TABLES", "SELECT @@wsrep_sync_wait")).containsExactly("theirs", "0");
        assertThat(refusal("admin", url + "?sessionVariables=wsrep_OSU_method=RSU"))
                .contains("RSU");
    }

    private static String weaknesses(String url) throws IOException {
        SqlStore store = Bystander.attach("app", url);
        assertThat(store.refusal(Map.of())).isEmpty();
        return String.join("; ", store.documentedPromises(Map.of()).weaknesses());
    }
}

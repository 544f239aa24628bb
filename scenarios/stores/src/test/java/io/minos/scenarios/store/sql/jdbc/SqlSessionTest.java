package io.minos.scenarios.store.sql.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.minos.checker.history.Action;
import io.minos.checker.history.Kv;
import io.minos.checker.history.ObjectAction;
import io.minos.client.CallError;
import io.minos.client.operation.Operation;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.RefusedException;
import io.minos.scenarios.store.RequestException;
import io.minos.scenarios.store.SimpleStore;
import io.minos.scenarios.store.sql.attach.JdbcAttachment;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs single operations on H2 in memory. */
class SqlSessionTest {
    private static final Action WRITE = new Action.Write("r/1", "v1");

    @TempDir
    Path directory;

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private final List<SqlSession> sessions = new ArrayList<>();
    private SqlStore store;

    private SqlSession open(String dialect, Map<String, String> settings) throws Exception {
        Map<String, String> flags = new HashMap<>(Map.of(
                "rollback-percent",
                "0",
                "think-ms",
                "0",
                "dialect",
                Files.writeString(directory.resolve("dialect.yaml"), dialect).toString()));
        flags.putAll(settings);
        store = (SqlStore)
                new JdbcAttachment().attach(new AttachableStore.Request(Map.of("n1", url, "n2", url), "", "", flags));
        sessions.add(0, store.connect(new SimpleStore.Endpoint("n1", new InetSocketAddress(0), flags, List.of())));
        return sessions.get(0);
    }

    private SqlSession ready(String dialect, Map<String, String> settings) throws Exception {
        SqlSession session = open(dialect, settings);
        store.setUp(session);
        return session;
    }

    @AfterEach
    void close() throws SQLException {
        for (SqlSession session : sessions) {
            session.close();
        }
    }

    private static String send(SqlSession session, Action request) throws Exception {
        return session.perform(Operation.request(request)).told().says();
    }

    /** Returns a session on the same connection, on which one method fails. */
    private static SqlSession failing(SqlSession session, String method, String state) {
        SqlRows rows = session.rows();
        var connection = (Connection) Proxy.newProxyInstance(
                SqlSessionTest.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, called, arguments) -> {
                    if (called.getName().equals(method)) {
                        throw new SQLException("planted", state);
                    }
                    return called.invoke(rows.connection(), arguments);
                });
        return new SqlSession(
                new SqlRows(connection, rows.dialect(), rows.settings(), rows.tables(), rows.random()),
                session.endpoint(),
                any -> false,
                false);
    }

    @ParameterizedTest
    @CsvSource({
        "commit, 40001, serialization-failure, true",
        "commit, 23505, constraint-violation, true",
        "commit, 40003, statement-completion-unknown, false",
        "commit, 08006, connection-exception, false",
        "commit, 99999, sql-error, false",
        "commit, , sql-error, false",
        "prepareStatement, 08006, connection-exception, true",
        "prepareStatement, 99999, sql-error, true"
    })
    void only_an_error_of_the_commit_can_be_indeterminate(String method, String state, String name, boolean definite)
            throws Exception {
        SqlSession session = ready("{}", Map.of());

        CallError error = catchThrowableOfType(
                        RequestException.class, () -> send(failing(session, method, state), WRITE))
                .error();

        assertThat(error.name()).isEqualTo(name);
        assertThat(error.definite()).isEqualTo(definite);
        assertThat(send(session, new Action.Read("r/1"))).contains("missing");
    }

    @ParameterizedTest
    @CsvSource({"update-insert, primary", "insert-update, secondary", "merge, mixed"})
    void keys_and_values_stay_text(String upsert, String lookup) throws Exception {
        SqlSession session = ready(
                Files.readString(Path.of("../../examples/sql/dialects/h2.yaml")),
                Map.of("upsert", upsert, "lookup", lookup));
        String text = "O'Brien's :key; {table} ? $1 \\ é";

        send(session, new Action.Write("a_%'/1", "first"));
        send(session, new Action.Write("a_%'/1", text));
        send(session, new Action.Write("abc'/1", "other"));

        var range = (Action.Range)
                session.perform(Operation.request(new Action.Range("a_%'/"))).told();
        assertThat(range.kvs()).containsExactly(new Kv("a_%'/1", text));
    }

    @Test
    void a_replica_serves_and_marks_only_the_reads_of_the_load() throws Exception {
        SqlSession primary = ready("isReplica: SELECT @standby", Map.of("replica-reads", "true"));
        sessions.add(0, store.connect(primary.endpoint()));
        SqlSession replica = sessions.get(0);
        replica.execute("SET @standby = TRUE");
        Operation read = Operation.request(new Action.Read("r/1"));

        assertThat(primary.perform(read).facts().replica()).isFalse();
        assertThat(replica.perform(read).facts().replica()).isTrue();
        assertThat(replica.perform(new Operation.FinalRead("r/", true)).facts().replica())
                .isFalse();
        assertThatThrownBy(() -> send(replica, WRITE)).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> replica.perform(new Operation.FinalRead("r/", false)))
                .isInstanceOf(RefusedException.class);

        replica.execute("SET @standby = FALSE");
        assertThat(replica.perform(read).facts().replica())
                .as("after a promotion")
                .isFalse();
    }

    @Test
    void a_write_is_rolled_back_if_its_node_has_become_a_replica_meanwhile() throws Exception {
        SqlSession session = ready("{isReplica: SELECT @standby, begin: [SET @standby = @demoted]}", Map.of());
        session.execute("SET @demoted = TRUE");

        assertThatThrownBy(() -> send(session, WRITE)).hasMessageContaining("has become a replica");

        session.execute("SET @standby = FALSE");
        assertThat(send(session, new Action.Read("r/1"))).contains("missing");
    }

    @Test
    void the_session_of_a_users_dialect_replaces_the_built_in_lock_timeout() throws Exception {
        Path own = Files.writeString(directory.resolve("own.yaml"), "session: [SET lock_timeout = 500]");

        assertThat(Dialect.of("postgresql", own.toString()).begin())
                .containsExactly("SET TRANSACTION ISOLATION LEVEL {level}");
    }

    @Test
    void a_dialect_may_be_pasted_from_a_page() throws Exception {
        SqlSession session = open("\uFEFFlevels: {read-committed: causal}\r\n", Map.of());

        assertThat(session.rows().dialect().levels()).isEqualTo(Map.of("read-committed", "causal"));
    }

    @Test
    void an_account_without_a_row_has_no_balance() throws Exception {
        SqlSession session = ready("{}", Map.of());
        send(session, new ObjectAction.OpenAccounts(List.of("b/0/0"), 0));

        assertThat(send(session, new ObjectAction.Balances(List.of("b/0/0", "b/0/1"))))
                .endsWith("[b/0/0=0]");
    }

    @Test
    void a_table_that_was_there_before_is_neither_used_nor_dropped() throws Exception {
        SqlSession session = open("{}", Map.of());
        String taken = session.rows().tables().get(1);
        session.execute("CREATE TABLE " + taken + " (mine INT)");

        assertThatThrownBy(() -> store.setUp(session)).hasMessageContaining(taken + " exists already");
        store.tearDown(session);

        assertThat(session.execute("SHOW TABLES")).containsExactly(taken.toUpperCase(Locale.ROOT));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "level: {}|there is no field level; there are",
                "levels: {snapshot: serializable}|the levels must be among",
                "levels: [a]|levels has the wrong form",
                "levels: {serializable: best}|there is no consistency model best",
                "append:|append lacks a value",
                "create: [CREATE TABLE users (k INT)]|must name {table}",
                "a: [|is not valid YAML",
                "append: ':text'|and then read [2, 3, v3]",
                "upserts: {mine: 'UPSERT {table}'}|a trial of the upsert mine failed"
            })
    void a_wrong_dialect_is_one_line(String dialect, String complaint) {
        assertThatThrownBy(() -> ready(dialect, Map.of()))
                .message()
                .contains(complaint)
                .hasLineCount(1);
    }
}

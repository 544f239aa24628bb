package io.minos.scenarios.cluster.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.section.StoreUrls;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Attaches to H2, a database for which Minos has neither code nor a dialect. */
@Timeout(120)
class JdbcAttachTest {
    private static final String PASSWORD = "hunter2hunter2";

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();

    private int execute(String... arguments) {
        return Cli.execute(arguments, new PrintWriter(out), new PrintWriter(out));
    }

    @Test
    void a_run_finds_a_level_too_weak_and_leaves_neither_tables_nor_the_password() throws Exception {
        String url = "jdbc:h2:mem:attached;PASSWORD=" + PASSWORD + ";USER=app";
        try (Connection own = DriverManager.getConnection(url);
                Statement statement = own.createStatement()) {
            statement.execute("CREATE TABLE minos_mine (k INT)");

            int exit = execute(
                    "run",
                    "--attach",
                    url,
                    "--set",
                    "isolation=read-committed",
                    "--set",
                    "expect=serializable",
                    "--set",
                    "think-ms=20",
                    "--workload",
                    "list-append",
                    "--concurrency",
                    "6",
                    "--time-limit",
                    "3s",
                    "--out",
                    directory.toString());

            assertThat(exit).as(out.toString()).isEqualTo(Verdict.INVALID.exitCode());
            ResultSet tables = statement.executeQuery(
                    "SELECT LISTAGG(table_name) FROM information_schema.tables WHERE table_schema = 'PUBLIC'");
            assertThat(tables.next() ? tables.getString(1) : "").isEqualTo("MINOS_MINE");
        }
        assertThat(out.toString())
                .contains("scenario isolation", "INVALID  list-append", "Removed: the run's data")
                .doesNotContain(PASSWORD);
        assertThat(directory.resolve("result.json")).content().contains("jdbc:h2:mem:attached;USER=app");
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain(PASSWORD));
        }
    }

    @Test
    void an_unconfirmed_heal_ends_the_faults_of_the_run_and_the_series() throws IOException {
        Path mark = directory.resolve("mark");
        Path file = Files.writeString(directory.resolve("idle.yaml"), """
                name: idle
                cluster: {attach: 'jdbc:h2:mem:idle', flags: {isolation: read-committed}}
                workloads: [{kind: set}]
                duration: 2s
                faults:
                  - {kind: command, target: n1, at: 100ms, for: 100ms, inject: 'echo first >>MARK', heal: 'true',
                     evidence: 'test -e MARK', parameters: {timeout: 2s}}
                  - {kind: command, target: n1, at: 201ms, for: 100ms, inject: 'echo second >>MARK', heal: 'true'}
                """.replace("MARK", mark.toString()));

        int exit = execute("run", file.toString(), "--yes", "--seeds", "1..2", "--out", directory + "/runs");

        assertThat(mark).as(out::toString).hasContent("first");
        assertThat(exit).as(out::toString).isEqualTo(Verdict.UNKNOWN.exitCode());
        assertThat(out.toString()).contains("may not be healed", "1 skipped because the existing cluster");
    }

    @Test
    void a_limit_on_connections_refuses_the_run_and_is_no_outage() throws IOException {
        Path dialect = Files.writeString(
                directory.resolve("few.yaml"),
                "session: ['SELECT 1 / (5 / COUNT(*)) FROM information_schema.sessions']");

        int exit = execute(
                "run",
                "--attach",
                "jdbc:h2:mem:few",
                "--set",
                "dialect=" + dialect,
                "--concurrency",
                "4",
                "--out",
                directory.resolve("run").toString());

        assertThat(exit).as(out.toString()).isEqualTo(Cli.USAGE);
        assertThat(out.toString()).contains("the run needs 4 for its load and 3 more; allow more connections");
    }

    @Test
    void promises_replace_the_documented_level_with_a_remark_and_expect_replaces_both() throws IOException {
        String file = Files.writeString(directory.resolve("own.yaml"), """
                name: own
                cluster: {attach: 'jdbc:h2:mem:own'}
                workloads: [{kind: txn}, {kind: bank}]
                promises: {isolation: read-committed}
                """).toString();

        assertThat(execute("run", file, "--dry-run", "--set", "expect=snapshot-isolation"))
                .isZero();
        assertThat(out.toString()).doesNotContain("Skipped workloads");
        assertThat(execute("run", file, "--dry-run")).isZero();
        assertThat(out.toString())
                .contains("Skipped workloads: bank", "must be read-committed; the store documents serializable");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "jdbc:x://h/d?password=a|jdbc:x://h/d",
                "jdbc:x://h/d?password=a&b;c@d&user=u|jdbc:x://h/d?user=u",
                "jdbc:x://h?user=u&sslpassword=a&Password=b,jdbc:x://i?pwd=c|jdbc:x://h?user=u,jdbc:x://i",
                "jdbc:x://h;password={a;b=c};user=u|jdbc:x://h;user=u",
                "jdbc:x:my file%20+.db|jdbc:x:my file%20+.db"
            })
    void a_scenario_has_the_urls_without_their_secrets(String given, String stored) {
        Endpoints endpoints = Endpoints.parse(StoreUrls.withoutSecrets(given));

        assertThat(StoreTarget.parse(endpoints.target().toString()).endpoints().orElseThrow())
                .hasToString(stored);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "jdbc:none:x?password=PW|tables=3|name the driver's jar with --classpath",
                "jdbc:postgresql://app:PW@127.0.0.1/d|tables=3|give the credentials by --user and MINOS_PASSWORD",
                "jdbc:postgresql://127.0.0.1,127.0.0.2/d?password=PW|tables=3|the driver must not fail over",
                "jdbc:mariadb://127.0.0.1/d?transactionReplay=true|tables=3|the driver must not",
                "postgresql://app:PW@127.0.0.1/d|tables=3|--attach must begin with jdbc:",
                "jdbc:h2:relative;PASSWORD=PW|tables=3|cannot connect to h2",
                "jdbc:h2:mem:a|isolation=snapshot|allowed are read-uncommitted, read-committed",
                "jdbc:h2:mem:a|tables=0|tables must be a whole number from 1 to 16",
                "jdbc:h2:mem:a|fsync=off|fsync is not a setting for an existing database",
                "jdbc:h2:mem:a|dialect=nowhere.yaml|the dialect nowhere.yaml cannot be used"
            })
    void a_wrong_url_or_setting_is_one_line(String url, String setting, String complaint) {
        int exit = execute(
                "run", "--attach", url.replace("PW", PASSWORD), "--set", setting, "--out", directory.toString());

        assertThat(exit).isEqualTo(Cli.USAGE);
        assertThat(out.toString()).contains(complaint).doesNotContain(PASSWORD).hasLineCount(1);
    }
}

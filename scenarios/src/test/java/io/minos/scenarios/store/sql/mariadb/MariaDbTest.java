package io.minos.scenarios.store.sql.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.ScenarioRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("programs")
@Timeout(240)
class MariaDbTest {

    @BeforeEach
    void requireMariaDb() {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/mariadbd")), "mariadbd is not installed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''     | isolation=repeatable-read                               | transactions are snapshot-isolation
            ''     | isolation=repeatable-read innodb_snapshot_isolation=OFF | transactions are read-committed
            ''     | innodb_flush_log_at_trx_commit=2 | .* serializable; nothing is guaranteed under power-cut
            ''     | innodb_flush_log_at_trx_commit=0 | .* serializable; acknowledged writes may be lost under .*
            galera | innodb_flush_log_at_trx_commit=0 | transactions are snapshot-isolation
            galera | isolation=serializable           | transactions are snapshot-isolation
            galera | wsrep_sync_wait=0                | reads are eventual, .* snapshot-isolation
            """)
    void the_guarantees_follow_the_settings(String detail, String settings, String weaknesses) throws IOException {
        Map<String, String> flags = Stream.of(settings.split(" "))
                .map(setting -> setting.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

        assertThat(String.join("; ", store(detail).documentedPromises(flags).weaknesses()))
                .matches(weaknesses);
    }

    @ParameterizedTest
    @CsvSource({
        "'', bind_address, itself",
        "galera, wsrep_provider_options, itself",
        "'', innodb-snapshot-isolation, underscores",
        "'', wsrep_sync_wait, mariadb:galera",
        "'', loose_innodb_snapshot_isolation, full name",
        "'', innodb_flush_log_at_trx, full name"
    })
    void a_flag_that_would_mislead_is_refused(String detail, String flag, String advice) throws IOException {
        assertThat(store(detail).refusal(Map.of(flag, "0")).orElse("")).contains(flag, advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "galera"})
    void a_failed_sync_is_a_crash_with_an_excuse_and_an_assertion_has_none(String detail) throws IOException {
        LogFormat logs =
                StoreProfile.read(store(detail).profile().orElseThrow()).logs();
        String sync = "2026-01-02  9:27:51 16 [ERROR] [FATAL] InnoDB: fdatasync() returned 5";
        String assertion = "2026-01-02 09:27:51 0x7f2c  InnoDB: Assertion failure in file fil0fil.cc line 5";

        assertThat(Stream.of(sync, assertion)).allSatisfy(line -> {
            assertThat(logs.crashes()).anyMatch(crash -> crash.message().isIn(line));
            assertThat(logs.timestamp().orElseThrow().asIso(line)).contains("2026-01-02T09:27:51");
        });
        assertThat(logs.excused())
                .anyMatch(excuse -> excuse.message().isIn(sync))
                .noneMatch(excuse -> excuse.message().isIn(assertion));
    }

    /** Among the keys are "d" and "d ", which utf8mb4_bin takes for one if they are in the same table. */
    @Test
    void keys_that_differ_by_case_accents_or_a_trailing_blank_are_different_rows(@TempDir Path directory)
            throws IOException, InterruptedException {
        Path scenario = Files.writeString(directory.resolve("shapes.yaml"), """
                name: shapes
                cluster: {target: mariadb, nodes: 1, flags: {tables: 1}}
                shapes: [empty, text, unicode, control, similar-keys, text-keys, unicode-keys]
                workloads: [{kind: set}, {kind: register}]
                rate: 300
                duration: 3s
                """);
        var out = new StringWriter();

        Verdict verdict = ScenarioRun.of(scenario.toString())
                .printingTo(new PrintWriter(out))
                .run(directory.resolve("run"))
                .verdict();

        assertThat(verdict).as(out.toString()).isEqualTo(Verdict.VALID);
        assertThat(directory.resolve("run/history.jsonl")).content().containsPattern("\"key\":\"[^\"]*d \"");
    }

    /** The other upserts include a savepoint, with which Galera can lose a commit in a crash. */
    @Test
    void a_cluster_that_is_killed_whole_returns_with_all_rows_and_stores_no_password(@TempDir Path directory)
            throws IOException, InterruptedException {
        Path scenario = Files.writeString(directory.resolve("outage.yaml"), """
                name: outage
                cluster: {target: "mariadb:galera", flags: {upsert: on-duplicate-key}}
                workloads: [{kind: set}]
                rate: 100
                duration: 3s
                faults: [{kind: kill, target: all, at: 1s, for: 100ms}]
                """);
        var out = new StringWriter();

        Verdict verdict = ScenarioRun.of(scenario.toString())
                .printingTo(new PrintWriter(out))
                .run(directory.resolve("run"))
                .verdict();

        assertThat(verdict).as(out.toString()).isEqualTo(Verdict.VALID);
        String password = store("galera").credentials().get("password");
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain(password));
        }
    }

    private static MariaDbServer store(String detail) throws IOException {
        return (MariaDbServer) new MariaDbKind().program(detail);
    }
}

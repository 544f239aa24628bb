package io.minos.scenarios.store.sql.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.check.Guarantees;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.scenario.plan.StoreOffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(240)
class PostgresTest {
    @TempDir
    Path directory;

    private static PostgresStore store(String version) throws IOException {
        return new PostgresStore(new PostgresServer(Path.of("/opt/postgres")), version);
    }

    @ParameterizedTest
    @CsvSource({
        "synchronous_commit, remote_apply, true, ''",
        "synchronous_commit, OFF, false, ''",
        "synchronous_commit, local, true, failover",
        "replication, asynchronous, true, failover",
        "fsync, f, true, power-cut",
        "full_page_writes, 0, true, power-cut"
    })
    void the_guarantees_follow_the_settings(String flag, String value, boolean durable, String excepted)
            throws IOException {
        Guarantees guarantees = store("15.1").documentedPromises(Map.of(flag, value));

        assertThat(guarantees.durable()).isEqualTo(durable);
        assertThat(List.of("kill", "failover", "disk-full", "command"))
                .allMatch(kind -> guarantees.allowsLossUnder(kind) != durable);
        assertThat(List.of("latency", "partition", "pause")).noneMatch(guarantees::allowsLossUnder);
        assertThat(String.join(",", guarantees.faults().kinds())).isEqualTo(excepted);
    }

    @ParameterizedTest
    @CsvSource({"listen_addresses, *", "listen-addresses, *", "FSYNC, off", "replication, on", "isolation, none"})
    void a_setting_that_would_mislead_minos_is_refused(String flag, String value) throws IOException {
        assertThat(store("15.1").refusal(Map.of(flag, value)).orElseThrow()).contains(flag);
    }

    @Test
    void an_old_version_and_an_upgrade_to_another_major_version_are_refused() throws IOException {
        Files.move(StoreRuns.printing(directory, ""), directory.resolve("initdb"));
        Files.move(StoreRuns.printing(directory, "postgres (PostgreSQL) 13.20"), directory.resolve("postgres"));

        assertThatThrownBy(() -> new PostgresKind().program(directory.toString()))
                .hasMessageContaining("14 or newer");
        assertThat(store("15.1").canUpgradeTo(store("15.18"))).isTrue();
        assertThat(store("15.1").canUpgradeTo(store("16.1"))).isFalse();
    }

    @Test
    void the_list_of_targets_offers_the_same_faults_as_a_run() throws IOException {
        StoreOffer installed = StoreOffer.of(store("15.1"));

        assertThat(FaultKind.values())
                .allSatisfy(kind -> assertThat(
                                StoreOffer.declaredBy(new PostgresKind()).lacks(kind))
                        .isEqualTo(installed.lacks(kind)));
    }

    @Test
    @Tag("programs")
    void a_failover_promotes_the_standby_that_has_all_commits() throws IOException {
        assumeTrue(Files.isDirectory(Path.of("/usr/lib/postgresql")), "Debian's postgresql is not installed");

        String console = StoreRuns.console(directory, Verdict.VALID.exitCode(), """
                cluster: {target: postgres, flags: {wal_receiver_timeout: 2s}}
                workloads: [{kind: set}]
                duration: 6s
                faults:
                  - {kind: partition, parameters: {links: n1-n2}, at: 1s, for: 4s}
                  - {kind: failover, at: 3s, for: 2s}
                """);

        assertThat(console).containsPattern("leader-change: n1 \\S+ n3").contains("3 members agree");
        assertThat(directory.resolve("run/nodes/n3.log")).content().contains("received fast shutdown request");
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain(PostgresServer.PASSWORD));
        }
    }
}

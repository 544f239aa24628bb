package io.minos.scenarios.store.kine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.check.Guarantees;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.store.ApiSupport;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.kubernetes.KubernetesKind;
import io.minos.scenarios.store.sql.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("programs")
class KinePostgresTest {
    private static final StoreProgram SQLITE = new KineProgram(Path.of("/opt/kine"), ApiSupport.FULL);
    private static final StoreProgram POSTGRES = new KineProgram(
            Path.of("/opt/kine"), ApiSupport.FULL, Optional.of(new PostgresServer(Path.of("/opt/postgres"))));

    @Test
    void the_guarantees_follow_the_settings_of_the_database() {
        assertThat(SQLITE.documentedPromises(Map.of())).isEqualTo(Guarantees.UNSTATED.without("power-cut"));
        assertThat(SQLITE.documentedPromises(Map.of("sqlite.synchronous", "full")))
                .isEqualTo(Guarantees.UNSTATED);
        assertThat(POSTGRES.documentedPromises(Map.of())).isEqualTo(Guarantees.UNSTATED);
        assertThat(POSTGRES.documentedPromises(Map.of("backend.synchronous_commit", "off")))
                .isNotEqualTo(Guarantees.UNSTATED);
        assertThat(POSTGRES.refusal(Map.of("sqlite.synchronous", "full"))).isPresent();
        assertThat(SQLITE.refusal(Map.of("backend.fsync", "off"))).isPresent();
        assertThat(POSTGRES.refusal(Map.of("backend.fsync", "off"))).isEmpty();
    }

    @Test
    void two_kines_share_what_postgres_keeps_through_a_kill(@TempDir Path directory) throws IOException {
        StoreRuns.assumeInstalled("kine");
        assumeTrue(Files.isDirectory(Path.of("/usr/lib/postgresql")), "Debian's postgresql is not installed");

        Judgement judgement = StoreRuns.run(directory, Verdict.VALID, """
                cluster: {target: "kine:postgres", nodes: 2, flags: {client.plain-puts: false}}
                workloads: [{kind: set}]
                duration: 5s
                checks: [set, durability]
                faults: [{kind: kill, target: b1, at: 2s, for: 500ms}]
                """);

        assertThat(StoreRuns.checks(judgement, Verdict.VALID)).contains("set", "durability", "faults");
    }

    @Test
    void an_unknown_database_is_not_taken_for_a_path() {
        assertThatThrownBy(() -> new KineKind().program("mysql")).hasMessageContaining("SQLite or PostgreSQL");
        assertThatThrownBy(() -> new KubernetesKind().program("nats")).hasMessageContaining("etcd, reference or kine");
    }
}

package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** The property {@code minos.hold} with a cluster that the test drives. */
@Isolated
@Timeout(180)
class HeldClusterTest {
    @RegisterExtension
    final MinosCluster cluster = MinosCluster.of(1);

    @BeforeAll
    static void ask_for_a_hold() {
        System.setProperty("minos.hold", "2m");
    }

    @AfterAll
    static void let_other_tests_run_without() {
        System.clearProperty("minos.hold");
    }

    @Test
    void a_violation_is_held_before_the_next_heal(StoreClient client, Nemesis nemesis) throws IOException {
        client.put("k", "old");
        client.put("k", "new");
        Fault pause = nemesis.inject("pause", "n1");
        cluster.record("get", "k", () -> Optional.of("old"));
        Path notice = cluster.history().file().resolveSibling("held.txt");

        CompletableFuture<?> heal =
                CompletableFuture.runAsync(pause::close, Thread.ofPlatform().daemon()::start);
        await().atMost(Duration.ofSeconds(60)).until(() -> Files.exists(notice));

        assertThat(notice).content().contains("still in force: f1 (pause of n1)", "(java, paused)");
        Files.delete(notice);
        assertThatThrownBy(heal::join).hasMessageContaining("the cluster was held at a violation");
        assertThatThrownBy(() -> VerdictAssert.assertThat(cluster.verdict()).hasNothingNew())
                .hasMessageStartingWith("INVALID");
    }
}

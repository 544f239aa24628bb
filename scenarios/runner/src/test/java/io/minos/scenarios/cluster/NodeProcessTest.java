package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.threads.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class NodeProcessTest {
    @TempDir
    Path directory;

    @Test
    @Timeout(60)
    void a_node_gets_the_environment_without_what_is_withheld() throws Exception {
        Path log = directory.resolve("n1.log");
        var node = new NodeProcess("n1", List.of("env"), Set.of("HOME"), log, (status, wanted) -> {});
        node.start();
        while (node.isAlive()) {
            Waits.sleepBriefly();
        }

        assertThat(Files.readString(log))
                .contains("PATH=" + System.getenv("PATH") + "\n", "LC_MESSAGES=C\n")
                .doesNotContain("\nHOME=");
    }

    @Test
    @Timeout(60)
    void an_error_from_before_the_restart_is_not_given_as_the_reason() throws Exception {
        Path log = Files.writeString(directory.resolve("n1.log"), "panic: an earlier crash\n");
        var node = new NodeProcess("n1", List.of("echo", "cannot reach a peer"), Set.of(), log, (status, wanted) -> {});
        node.start();
        while (node.isAlive()) {
            Waits.sleepBriefly();
        }

        assertThat(node.lastWords()).endsWith("says last: cannot reach a peer");
    }
}

package io.minos.junit.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.junit.port.ClusterPlan;
import io.minos.junit.port.RunPlan;
import io.minos.scenarios.launch.LaunchedRun;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults that the cluster cannot have are refused before anything starts. */
class PlannedFaultsTest {
    private static final String REASON = "needs an address for each node: add --hosts namespaces";
    private static final ClusterPlan CLUSTER =
            new ClusterPlan("test", 3, "reference", Optional.empty(), Map.of(), Optional.empty());

    @TempDir
    Path directory;

    private void start(ClusterPlan plan) throws IOException {
        new OwnCluster(new Installation(directory), plan, directory.resolve("run")).close();
    }

    @Test
    void a_whole_run_is_refused_with_the_line_of_its_file() throws IOException {
        Path file = Files.writeString(
                directory.resolve("lossy.yaml"),
                "name: lossy\nworkloads: [{kind: register}]\nfaults: [{kind: loss, at: 1s}]\n");
        var run = new RealRun(new Installation(directory), new RunPlan(Map.of("scenario", file.toString())));

        assertThatThrownBy(() -> run.perform(directory.resolve("run")))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContainingAll("lossy.yaml line 3", REASON);
        assertThat(directory.resolve("run")).doesNotExist();
    }

    @Test
    void a_declared_fault_is_refused_with_the_same_reason() {
        assertThatThrownBy(() -> start(CLUSTER.withFaults(List.of("kill", "loss"))))
                .hasMessage("loss " + REASON);
        assertThat(directory.resolve("run")).doesNotExist();
    }

    @Test
    void a_misspelt_fault_or_place_is_one_line() {
        assertThatThrownBy(() -> start(CLUSTER.withFaults(List.of("powercut"))))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("did you mean power-cut?");
        assertThatThrownBy(() -> start(CLUSTER.withHosts("namespace")))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("must be namespaces");
    }

    @Test
    void a_run_by_the_launcher_fails_with_the_launchers_complaint() {
        String launcher = "sh -c 'echo \"minos: no such scenario\"; exit 254' minos";

        assertThatThrownBy(() -> LaunchedRun.perform(launcher, directory))
                .isInstanceOf(ScenarioException.class)
                .hasMessage("no such scenario");
    }
}

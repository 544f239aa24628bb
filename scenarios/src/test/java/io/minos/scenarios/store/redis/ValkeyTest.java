package io.minos.scenarios.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Valkey runs through the code for Redis, whose failover {@code RedisTest} covers. */
@Timeout(120)
@Tag("programs")
class ValkeyTest {
    @Test
    void a_node_keeps_its_configuration_in_a_power_cut(@TempDir Path directory) throws IOException {
        StoreRuns.assumeInstalled("valkey-server");
        assumeTrue(
                FaultKind.POWER_CUT.missing().isEmpty(),
                () -> FaultKind.POWER_CUT.missing().orElseThrow());

        StoreRuns.run(directory, Verdict.VALID, """
                cluster: {target: valkey, nodes: 1, flags: {appendfsync: always}}
                workloads: [{kind: set}]
                duration: 3s
                faults: [{kind: power-cut, target: n1, at: 1s, for: 200ms, parameters: {state: nothing}}]
                """);

        assertThat(directory.resolve("run/nodes/n1.log")).content().doesNotContain("port=6379", "port=26379");
    }
}

package io.minos.scenarios.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ValkeyTest {
    @Test
    void a_primary_that_is_cut_off_loses_what_it_acknowledged(@TempDir Path directory) throws IOException {
        StoreRuns.assumeInstalled("valkey-server");

        Judgement judgement = StoreRuns.run(directory, Verdict.INVALID, """
                cluster: {target: valkey}
                workloads: [{kind: set}]
                duration: 6s
                faults: [{kind: partition, target: leader, at: 500ms, for: 4s}]
                """);

        assertThat(StoreRuns.checks(judgement, Verdict.INVALID)).contains("set");
    }
}

package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.cli.common.RunLog;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class RunLogTest {
    private static final Logger log = LoggerFactory.getLogger(RunLogTest.class);

    @Test
    void runs_that_overlap_keep_their_own_logs(@TempDir Path first, @TempDir Path second) throws Exception {
        RunLog.in(first);
        Daemons.start("second-run", () -> {
                    RunLog.in(second);
                    log.error("pause");
                })
                .join();
        Daemons.start("nemesis", () -> log.error("partition")).join();

        assertThat(first.resolve("minos.log"))
                .content()
                .contains("nemesis", "partition")
                .doesNotContain("pause");
        assertThat(second.resolve("minos.log")).content().contains("pause").doesNotContain("partition");
    }
}

package io.minos.scenarios.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.scenarios.runner.MemoryCluster.Lie;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrivenRunTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int WRITES = 20;

    @TempDir
    Path directory;

    @Test
    void what_somebody_else_did_is_judged_with_all_that_is_left_in_the_end() throws Exception {
        assertThat(judged(new MemoryCluster()).verdict()).isEqualTo(Verdict.VALID);
        assertThat(judged(new MemoryCluster(Lie.LOST_WRITE)).verdict()).isEqualTo(Verdict.INVALID);
    }

    private Judgement judged(MemoryCluster system) throws Exception {
        var facts = JsonNodeFactory.instance.objectNode().put("seed", 7);
        system.nodes().forEach(facts.putArray("nodes")::add);
        try (var run = new DrivenRun(directory.resolve(Integer.toHexString(system.hashCode())), system, facts)) {
            var store = new RecordedStore(run.recorder(), system.connect("n1", TIMEOUT), "n1");
            String process = run.ids().next();
            for (int i = 0; i < WRITES; i++) {
                store.perform(process, new Operation.Write("k" + i, "v" + i)).join();
                store.perform(process, new Operation.Read("k0")).join();
            }
            return run.end(() -> {}, TIMEOUT, List.of("k"), TIMEOUT.multipliedBy(10));
        }
    }
}

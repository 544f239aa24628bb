package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.reports.Reports;
import io.minos.scenarios.run.MemoryCluster.Lie;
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

    private final ObjectNode facts = JsonNodeFactory.instance.objectNode().put("seed", 7);

    @Test
    void what_somebody_else_did_is_judged_with_all_that_is_left_in_the_end() throws Exception {
        assertThat(judged(new MemoryCluster()).verdict()).isEqualTo(Verdict.VALID);
        assertThat(judged(new MemoryCluster(Lie.LOST_WRITE)).verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_failure_of_minos_at_the_end_does_not_pass_a_recheck() throws Exception {
        var system = new FailingToStop();

        assertThatThrownBy(() -> judged(system)).hasMessage("a disk of Minos has broken");

        Judgement again = Run.judge(directoryOf(system), system.logs(), TIMEOUT.multipliedBy(10));
        assertThat(again.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(again.harnessFailures()).singleElement().asString().contains("a disk of Minos has broken");
    }

    @Test
    void a_failure_of_minos_at_the_end_does_not_hide_a_violation() throws Exception {
        assertThat(judged(new FailingToStop(Lie.LOST_WRITE)).verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void the_time_to_settle_begins_when_the_nodes_have_recovered() throws Exception {
        var system = new MemoryCluster();
        facts.putObject("promises")
                .put("reads", "eventual")
                .put("isolation", "serializable")
                .put("durable", true)
                .put("settleMillis", 500);

        judged(system);

        History history = HistoryReader.read(Reports.history(directoryOf(system)));
        List<Event> afterRecovery = history.events().stream()
                .filter(event -> event.index() >= history.phaseIndex("final").orElseThrow())
                .toList();
        assertThat(afterRecovery)
                .filteredOn(event -> event.f().equals(F.FINAL_READ))
                .isNotEmpty()
                .allMatch(read -> read.timeNanos() - afterRecovery.get(0).timeNanos() >= 500_000_000);
    }

    private static final class FailingToStop extends MemoryCluster {
        FailingToStop(Lie... lies) {
            super(lies);
        }

        @Override
        public void stop() {
            throw new IllegalStateException("a disk of Minos has broken");
        }
    }

    private Path directoryOf(MemoryCluster system) {
        return directory.resolve(Integer.toHexString(system.hashCode()));
    }

    private Judgement judged(MemoryCluster system) throws Exception {
        system.nodes().forEach(facts.putArray("nodes")::add);
        try (var run = new DrivenRun(directoryOf(system), system, facts, new Progress())) {
            var store = new RecordedStore(run.recorder(), system.connect("n1", TIMEOUT), "n1");
            String process = run.ids().next();
            for (int i = 0; i < WRITES; i++) {
                store.perform(process, Operation.request(new Action.Write("k" + i, "v" + i, null)))
                        .join();
                store.perform(process, Operation.request(new Action.Read("k0"))).join();
            }
            return run.end(() -> {}, TIMEOUT, List.of("k"), TIMEOUT.multipliedBy(10));
        }
    }
}

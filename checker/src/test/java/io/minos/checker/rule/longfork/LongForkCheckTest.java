package io.minos.checker.rule.longfork;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.PlannedWorkloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A store that may lose writes, and two reads that each see a write that the other misses. */
class LongForkCheckTest {
    private static final String FAULT = "fault f1 kill n1 | healed f1 true | +2000 | ";
    private static final String FIRST = "0 txn w,f/x,1 | 1 txn r,f/x,1 r,f/y,- | ";
    private static final String SECOND = "2 txn w,f/y,2 | 3 txn r,f/x,- r,f/y,2";

    private static CheckResult checked(String line) {
        List<Event> events = new ArrayList<>(Notation.events("nodes n1 n2 | " + line));
        ObjectNode run = events.get(0).value().deepCopy();
        run.putObject(PlannedWorkloads.PREFIXES).put("f/", "long-fork");
        new Guarantees(
                        Guarantees.Reads.LINEARIZABLE,
                        ConsistencyModel.SNAPSHOT_ISOLATION,
                        false,
                        Guarantees.Coverage.ALL,
                        Duration.ofSeconds(1),
                        true)
                .writeTo(run);
        events.set(0, new Event(0, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null));
        History history = History.of(events);
        return CheckSelection.forRun(history, CheckContext.NONE).checks().stream()
                .filter(check -> check.name().equals("long-fork"))
                .findFirst()
                .orElseThrow()
                .check(history, Budget.unlimited());
    }

    @Test
    void a_lost_write_explains_a_fork() {
        CheckResult result = checked(FIRST + FAULT + SECOND);

        assertThat(result.anomalies()).isEmpty();
        assertThat(result.facts()).containsEntry(Ruling.LOST_WRITE_COUNT, 1);
    }

    @Test
    void a_fault_does_not_explain_a_fork_of_later_writes() {
        assertThat(checked("4 txn w,f/z,3 | " + FAULT + FIRST + SECOND).verdict())
                .isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_fault_does_not_explain_a_fork_that_was_read_before_it() {
        assertThat(checked(FIRST + SECOND + " | " + FAULT + "4 txn w,f/z,3").verdict())
                .isEqualTo(Verdict.INVALID);
    }
}

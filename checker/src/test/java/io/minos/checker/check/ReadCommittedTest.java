package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two reads of one key in a transaction may differ only at the levels that allow it. */
class ReadCommittedTest {
    @ParameterizedTest(name = "{0}: {1} {2}")
    @CsvSource(delimiter = ';', textBlock = """
            read-uncommitted;      r,x,1 r,x,2;       false
            read-committed;        r,x,1 r,x,2;       false
            read-committed;        r,y,- r,y,2;       false
            monotonic-atomic-view; r,x,1 r,x,2;       false
            read-committed;        r,x,1 r,x,7;       true
            read-committed;        w,x,3 r,x,2;       true
            read-atomic;           r,x,1 r,x,2;       true
            repeatable-read;       r,x,1 r,x,2;       true
            snapshot-isolation;    r,x,1 r,x,2;       true
            """)
    void a_transaction_reads_a_key_again_while_another_commits(String level, String reads, boolean violates) {
        List<Event> events =
                Notation.events("facts target=mystore | 0 txn w,x,1 | (1 txn " + reads + " | 2 txn w,x,2 w,y,2 | 1)");
        Guarantees strongest = Guarantees.UNSTATED;
        new Guarantees(
                        strongest.reads(),
                        ConsistencyModel.named(level),
                        true,
                        strongest.faults(),
                        strongest.settle(),
                        true,
                        List.of())
                .writeTo((ObjectNode) events.get(0).value());

        List<CheckResult> checks = new Judge(Runnable::run, Duration.ofMinutes(1))
                .judgeRun(History.of(events), CheckContext.NONE)
                .checks();

        assertThat(checks.stream().anyMatch(check -> check.verdict() == Verdict.INVALID))
                .as("%s", checks)
                .isEqualTo(violates);
    }
}

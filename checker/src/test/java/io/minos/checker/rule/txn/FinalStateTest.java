package io.minos.checker.rule.txn;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An indeterminate transaction writes two keys, and two nodes are read in the end. */
class FinalStateTest {
    @ParameterizedTest(name = "{0}: {1}, then {2}")
    @CsvSource(delimiter = ';', textBlock = """
            INVALID; t/x=2 t/y=1; t/x=2 t/y=1
            VALID;   t/x=2 t/y=2; t/x=2 t/y=2
            VALID;   t/x=1 t/y=1; t/x=1 t/y=1
            VALID;   t/x=1 t/y=2; t/x=2 t/y=2
            """)
    void a_state_that_stays_has_all_of_a_transaction_or_nothing(Verdict expected, String first, String second) {
        for (ConsistencyModel level : ConsistencyModel.values()) {
            List<Event> events = Notation.events("nodes n1 n2 | 0 txn w,t/x,1 w,t/y,1 | 0 txn r,t/x,1"
                    + " | 1? txn w,t/x,2 w,t/y,2 | +5000 | 2 final t/ " + first + " | 3:n2 final t/ " + second);
            new Guarantees(
                            Guarantees.Reads.SEQUENTIAL,
                            level,
                            true,
                            Guarantees.Coverage.ALL,
                            Duration.ofSeconds(1),
                            true)
                    .writeTo((ObjectNode) events.get(0).value());

            CheckResult result = new Isolation().check(History.of(events), Budget.unlimited());

            assertThat(result.verdict()).as("%s: %s", level, result.reason()).isEqualTo(expected);
        }
    }
}

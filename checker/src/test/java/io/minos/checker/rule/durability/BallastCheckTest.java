package io.minos.checker.rule.durability;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.facts.AgedStore;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.judge.OneCheck;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.checker.workload.WorkloadDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The histories are in {@link Notation}, with K for a key of the ballast and END for a final read of it. */
class BallastCheckTest {
    private static final Guarantees STRONG = Guarantees.UNSTATED;
    private static final Map<String, Guarantees> GUARANTEES = Map.of(
            "strong",
            STRONG,
            "eventual",
            STRONG.at(Guarantees.Reads.EVENTUAL, ConsistencyModel.READ_UNCOMMITTED),
            "except-kill",
            STRONG.without("kill"),
            "volatile",
            new Guarantees(STRONG.reads(), STRONG.isolation(), false, STRONG.faults(), STRONG.settle(), true));

    @ParameterizedTest(name = "{0}, {1}: {2}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;             strong;      0 w K 1 | 0 w K 2 | KILL | END K=2
            VALID;             strong;      0 w K 1 | 0 del K 1 | END
            VALID;             strong;      0 w K 1 | 0? w K 2 | END K=1
            VALID;             strong;      0 w K 1 | 0? w K 2 | END K=2
            VALID;             strong;      0 w K 1 | 0? del K | END
            VALID;             strong;      0 w K 1 | 0 w K 2 | 0 w K 1 | END K=1
            cold-key-reverted; strong;      0 w K 1 | 0 w K 2 | 0 w K 1 | END K=2
            cold-key-lost;     strong;      0 w K 1 | 0 del K 1 | 0 w K 1 | END
            cold-key-lost;     strong;      0 w K 1 | KILL | END
            cold-key-lost;     strong;      0 w K 1 | 0 del K 1 | 0 w K 2 | END
            cold-key-lost;     strong;      0 w K 1 | 0! del K | END
            cold-key-lost;     strong;      0 w K 1 | END K=1 | 8:n2 final ballast/0/
            cold-key-reverted; strong;      0 w K 1 | 1 w K 2 | END K=1
            cold-key-reverted; strong;      0 w K 1 | 0 del K 1 | END K=1
            cold-key-damaged;  strong;      0 w K 1 | END K=7
            UNKNOWN;           strong;      0 w K 1
            UNKNOWN;           strong;      0? w K 1 | END
            UNKNOWN;           eventual;    0 w K 1 | END
            cold-key-lost;     eventual;    0 w K 1 | +11000 | END
            cold-key-reverted; eventual;    0 w K 1 | 0 w K 2 | +11000 | END K=1
            VALID;             eventual;    0 w K 1 | 1 w K 2 | +11000 | END K=1
            VALID;             volatile;    0 w K 1 | 0 w K 2 | KILL | END K=1
            cold-key-lost;     volatile;    0 w K 1 | END
            cold-key-damaged;  volatile;    0 w K 1 | KILL | END K=7
            VALID;             except-kill; 0 w K 1 | KILL | END
            cold-key-lost;     except-kill; 0 w K 1 | END
            """)
    void a_cold_key_keeps_its_last_write_as_far_as_that_is_guaranteed(String expected, String level, String line) {
        List<Event> events = Notation.events("nodes n1 n2 | "
                + line.replace("END", "9 final ballast/0/")
                        .replace("KILL", "fault f1 kill n1 | active f1 | healed f1 true")
                        .replace("K", "ballast/0/0"));
        var run = (ObjectNode) events.get(0).value();
        GUARANTEES.get(level).writeTo(run);
        PlannedWorkloads.write(new BallastWorkload(), run);

        CheckResult result = OneCheck.judge(new BallastCheck(), History.of(events));

        assertThat(
                        result.anomalies().isEmpty()
                                ? result.verdict().name()
                                : result.anomalies().get(0).kind())
                .isEqualTo(expected);
    }

    @Test
    void a_store_that_was_to_be_aged_does_not_pass_without_the_evidence_of_its_age() {
        List<Event> events = Notation.events("nodes n1 | 0 w ballast/0/0 1 | 9 final ballast/0/ ballast/0/0=1");
        PlannedWorkloads.write(
                new BallastWorkload(), ((ObjectNode) events.get(0).value()).put(AgedStore.FIELD, true));

        assertThat(new BallastCheck()
                        .check(History.of(events), Budget.unlimited())
                        .reason())
                .contains("the store was to be aged");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 w K 1 @3 | END K=1~3 @3",
                "0? w K 1 | END K=1~3 @3",
                "0? w K 1 | END K=1~2 @2",
                "0! w K 1 | END K=1~2 @2",
                "0 w K 2 @3 | 0? w K 1 | END K=1~4 @4",
                "0 del K 1 @3 | 0? w K 1 | END K=1~4 @4"
            })
    void no_check_objects_to_a_value_that_is_written_again(String line) {
        List<Event> events = Notation.events(("nodes n1 | 0 w K 1 @2 | " + line)
                .replace("END", "9 final ballast/0/")
                .replace("K", "ballast/0/0"));
        PlannedWorkloads.write(new BallastWorkload(), (ObjectNode) events.get(0).value());
        History history = History.of(events);

        assertThat(CheckRegistry.concerning(history, Map.of()))
                .isNotEmpty()
                .allSatisfy(check -> assertThat(
                                check.check(history, Budget.unlimited()).anomalies())
                        .isEmpty());
    }

    @Test
    void an_existing_cluster_gets_at_most_a_megabyte() {
        var large = new BallastWorkload(10_000, 10_000, 1_500, Duration.ofSeconds(15));

        var fitted = (BallastWorkload) large.fittedTo(new WorkloadDefinition.Conditions(any -> true, true, false));

        assertThat(fitted.bytes()).isLessThan(1 << 20);
        assertThat(large.differenceTo(fitted)).isPresent();
    }
}

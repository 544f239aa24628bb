package io.minos.checker.measure.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadAnswersTest {
    private static final String LOAD =
            "nodes n1 | w1 watch r/ from 0 | 0 w c/1 1 | 0 r c/1 1 | fault f1 kill n1" + " | 0 w r/1 1 | 0 r r/1 1 | ";
    private static final String END = " | 0 w r/1 2 | phase final | 0 final r/ r/1=2~5 | 0 final c/ c/1=1~2";

    private static List<Event> events(String line, String... awaited) {
        List<Event> events = new ArrayList<>(Notation.events(LOAD + line + END));
        ObjectNode run =
                ((ObjectNode) events.get(0).value()).put("target", "etcd").put("concurrency", 1);
        run.putObject(EnoughEvidence.WORKLOADS).put("r/", "register").put("c/", "sessions");
        Stream.of(awaited)
                .forEach(kind -> run.withArray(WorkloadAnswers.AWAITED).add(kind));
        return events;
    }

    private static CheckResult check(List<Event> events) {
        return new EnoughEvidence().check(History.of(events), Budget.unlimited());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            sessions; healed f1 true | 0 w c/1 2;              answered operations
            sessions; healed f1 true;                          no write of the workload sessions succeeded after
            sessions; healed f1 true | 1? w c/1 2 | 0 r c/1 1; no write of the workload sessions succeeded after
            sessions; (1 w c/1 2 | healed f1 true | 1);        no write of the workload sessions succeeded after
            sessions; healed f1 true | 0 w c/1 2 | 0! r c/1;   no read of the workload sessions was answered after
            watch;    w1 created @1 | healed f1 true;          no watch had a response after
            watch;    healed f1 true | w1 created @1;          answered operations
            """)
    void a_workload_needs_its_own_answers_after_the_last_fault(String kind, String line, String reason) {
        assertThat(check(events(line, "register", kind)).reason()).contains(reason);
        assertThat(check(events(line)).verdict())
                .as("a run of an older version")
                .isEqualTo(Verdict.VALID);
    }

    @ParameterizedTest
    @CsvSource({"c/9, VALID", "n/9, UNKNOWN"})
    void an_object_that_the_store_computes_needs_a_final_read(String key, Verdict verdict) {
        List<Event> events = events("7 w x 1 | healed f1 true", "register");
        var add = new ObjectAction.CounterAdd(key, 1);
        events.replaceAll(event -> !event.process().equals("7")
                ? event
                : new Event(event.index(), event.timeNanos(), "7", "n1", event.type(), add.f(), add, null, null));

        assertThat(check(events).verdict()).isEqualTo(verdict);
    }
}

package io.minos.checker.check;

import static io.minos.checker.check.ChecksTest.expect;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Credentials;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.judge.Judge;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.evidence.EnoughEvidence;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.measure.logs.RaftLog;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.rule.durability.Convergence;
import io.minos.checker.rule.set.SetCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what a pass must rest on, one history a line in {@link Notation}. */
class NoPassWithoutEvidenceTest {
    private static final String LOAD = "0 w r/1 1 | 0 r r/1 1 | ";
    private static final String NODES = "nodes n1 n2 n3 | ";

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            no operation was answered;        phase setup | 0 w r/1 1 | 0 r r/1 1 | phase load | 0! w r/1 2 | phase recovery | 0 w r/1 3
            no write succeeded;               0 r r/1 - | 0 cas r/1 7 !8 | 0 del r/1 0 | 0! w r/1 1
            the load sent no request while;   LOAD fault f1 kill n1 | healed f1 true | 0 r r/1 1
            answered while a fault was;       NODES LOAD fault f1 kill n1 | 0! r r/1 | +6000 | healed f1 true | 0 r r/1 1
            after the last fault was healed;  LOAD fault f1 kill n1 | 0 r r/1 1 | healed f1 true | 0! r r/1 | phase recovery | 0 w p/n1 1
            """)
    void a_load_that_shows_too_little_is_unknown(String reason, String line) {
        CheckResult result = evidence(line.replace("LOAD", LOAD).replace("NODES", NODES));

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.reason()).contains(reason);
    }

    @Test
    void nothing_need_be_answered_while_a_fault_holds_the_whole_cluster() {
        assertThat(evidence(NODES + LOAD + "fault f1 kill n1 n2 n3 | 0! r r/1 | +6000 | healed f1 true | 0 r r/1 1 | "
                                + "0 final * r/1=1 | 0:n2 final * r/1=1 | 0:n3 final * r/1=1")
                        .verdict())
                .isEqualTo(Verdict.VALID);
    }

    @Test
    void a_kind_of_request_that_always_fails_is_unknown_unless_it_is_rare() {
        assertThat(evidence(LOAD + "0! del r/1 | ".repeat(9)).verdict()).isEqualTo(Verdict.VALID);
        assertThat(evidence(LOAD + "0! del r/1 #refused | ".repeat(10)).reason())
                .isEqualTo("none of 10 delete requests was answered (last error: refused)");
    }

    @Test
    void each_planned_workload_needs_its_own_successes_and_probes_do_not_count() {
        List<Event> events = Notation.events("strict | " + LOAD + "0! w c/1 1 | 0 w p/n1 1");
        ObjectNode run = (ObjectNode) events.get(0).value();
        run.put("target", "etcd")
                .put("concurrency", 1)
                .putObject(EnoughEvidence.WORKLOADS)
                .put("r/", "register")
                .put("c/", "sessions");

        CheckResult result = new EnoughEvidence().check(History.of(events), Budget.unlimited());

        assertThat(result.reason()).isEqualTo("no write of the workload sessions succeeded");
        assertThat(result.facts()).containsEntry("answered", 2L);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            valid;     fault f1 kill n1 | healed f1 true | 0! w x 1 | +70000 | 0 w x 2 | 0:n2 r x 2
            no-writes; 0! w x 1 | 0:n2! w x 2 | +70000 | 0! w x 3 | 0:n2! w x 4 | 0 r x - | 0:n2 r x -
            unknown;   fault f1 kill n1 | healed f1 true | 0! w x 1 | +70000 | 0! w x 2 | 0 r x - | 0:n2 r x -
            unknown;   0 w x 1 | 0! w x 2 | +70000 | 1? w x 3 | 0 r x 1
            node-down; fault f1 kill n2 | healed f1 true | 0 w x 1 | 0:n2! r x | +70000 | 0:n2! r x | 0:n2 sr x -
            unknown;   fault f1 kill n2 | healed f1 true | 0 w x 1 | 0:n2! r x | +50000 | 0:n2! r x
            unknown;   fault f1 kill n1 | 0! w x 1 | +70000 | 0! w x 2
            unknown;   fault f1 kill n1 | 0! w x 1 | +70000 | healed f1 true | 0! w x 2
            valid;     0 w x 1 | 0! w x 2 #no-space | +70000 | 0! w x 3 #no-space
            """)
    void a_cluster_that_does_not_come_back_is_invalid(String expected, String line) {
        expect(new RecoveryCheck(), expected, "nodes n1 n2 | " + line);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            INVALID node-no-writes; 1:n2? w p/n2 1 | +70000 | 2:n2? w p/n2 2 | 0:n2 r x 1
            INVALID node-no-reads;  0:n2! r p/n2 | +70000 | 0:n2! r p/n2 | 0:n2 w p/n2 1
            INVALID node-no-reads;  0:n2! r p/n2 | +70000 | 0:n2! r p/n2 | 0:n2 w p/n2 1 | phase final | 0:n2 r x 1
            VALID;                  0:n2! r p/n2 | +50000 | 0:n2! r p/n2 | 0:n2 w p/n2 1 | phase final | 0:n2 r x 1
            INVALID node-down;      0:n2! w p/n2 1 | 0:n2! r p/n2 | +70000 | 0:n2! w p/n2 2 | 0:n2! r p/n2
            INVALID stuck-key;      0:n2! w p/n2 1 | 0:n2! r p/n2 | 0:n2 w p/o 1 | +70000 | 0:n2! w p/n2 2 | 0:n2! r p/n2
            INVALID stuck-key;      0:n2! r p/n2 | +60000 | 0:n2 r p/o - | +10000 | 0:n2! r p/n2 | 0:n2 w p/n2 1
            INVALID node-no-writes; 0:n2! w p/n2 1 | 0:n2! w p/o 1 | 0:n2 r p/o - | +70000 | 0:n2! w p/n2 2 | 0:n2 r x 1
            INVALID node-down;      0:n2 w p/o 1 | 0:n2! w p/n2 1 | 0 w p/o 2 | +70000 | 0:n2! w p/n2 2
            UNKNOWN;                0:n2! w p/n2 1 | +50000 | 0:n2! w p/n2 2 | 0:n2 r x 1
            VALID;                  0:n2! w p/n2 1 | +70000 | 0:n2 w p/n2 2 | 0:n2 r x 1
            VALID;                  0:n2! w x 2 | +70000 | 0:n2! w x 3 | 0:n2 r x 1
            """)
    void a_node_must_recover_for_the_probes_of_both_writes_and_reads(String expected, String line) {
        List<Event> events = Notation.events("nodes n1 n2 | " + line + " | 0 w x 4");
        ((ObjectNode) events.get(0).value()).put("target", "etcd").put("concurrency", 1);

        CheckResult result = new RecoveryCheck().check(History.of(events), Budget.unlimited());

        assertThat((result.verdict() + " "
                                + String.join(
                                        " ",
                                        result.anomalies().stream()
                                                .map(Anomaly::kind)
                                                .toList()))
                        .strip())
                .isEqualTo(expected);
    }

    @Test
    void a_fault_that_was_never_injected_is_not_the_last_one_to_be_healed() {
        List<Event> events = Notation.events(
                "fault f1 pause n1 | healed f1 true | 0 w x 1 | +5000 | fault m kill n1 | healed m false");
        ((ObjectNode) events.get(events.size() - 1).value())
                .putArray("evidence")
                .addObject()
                .put("what", "not-injected")
                .put("detail", "the load ended before it was due");
        History history = History.of(events);

        assertThat(EventIndex.of(history).allHealedNanos())
                .isLessThanOrEqualTo(history.operations().get(0).invokedNanos());
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            INVALID; EXIT | +8000 | EXIT | +8000 | EXIT
            UNKNOWN; EXIT | +7000 | EXIT | +7000 | EXIT
            UNKNOWN; EXIT | +30000 | EXIT
            VALID;   EXIT | +8000 | EXIT | +8000 | 0:n2 r x 1 | EXIT
            UNKNOWN; EXIT | +8000 | EXIT | fault f1 kill n1 | healed f1 true | 0 w x 2 | +8000 | EXIT
            """)
    void a_node_that_exits_at_every_start_for_15_seconds_has_not_recovered(Verdict expected, String exits) {
        List<Event> events = Notation.events(
                "nodes n1 n2 | 0 w x 1 | 0:n2! r x | " + exits.replace("EXIT", "node n2 exited") + " | 0:n2! r x");
        events.stream()
                .map(Event::value)
                .filter(value -> value != null && value.has("state"))
                .forEach(value -> ((ObjectNode) value).put("detail", "unexpected, exit status 2"));

        assertThat(new RecoveryCheck()
                        .check(History.of(events), Budget.unlimited())
                        .verdict())
                .isEqualTo(expected);
    }

    @Test
    void a_crash_loop_is_reported_with_the_error_of_its_last_exit() {
        List<Event> events =
                Notation.events("nodes n1 n2 | 0 w x 1 | 0:n2! r x | node n2 exited | +8000 | node n2 exited"
                        + " | +8000 | node n2 exited | 0:n2! r x");
        Iterator<String> errors =
                List.of("port in use", "port in use", "no snapshot found").iterator();
        events.stream()
                .map(Event::value)
                .filter(value -> value != null && value.has("state"))
                .forEach(value -> ((ObjectNode) value)
                        .put("detail", "unexpected, exit status 1")
                        .put(CrashLoop.LOGGED, errors.next()));

        assertThat(new RecoveryCheck()
                        .check(History.of(events), Budget.unlimited())
                        .anomalies())
                .singleElement()
                .satisfies(anomaly -> assertThat(anomaly.summary()).endsWith(". n2 logged: no snapshot found."));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"n1 n2 n3, a majority", "n1 n2 n3 n4, half", "n1 n2 n3 n4 n5, "})
    void crash_loops_that_leave_no_quorum_are_blamed_for_the_other_nodes_outage(String nodes, String share) {
        String exits = " | node n2 exited | node n3 exited";
        List<Event> events = Notation.events("nodes " + nodes + " | 0 w x 1 | 0! r x | 0:n2! r x | 0:n3! r x" + exits
                + " | +8000" + exits + " | +8000" + exits + " | 0! r x | 0:n2! r x | 0:n3! r x");
        events.stream()
                .map(Event::value)
                .filter(value -> value != null && value.has("state"))
                .forEach(value -> ((ObjectNode) value).put("detail", "unexpected, exit status 1"));

        assertThat(new RecoveryCheck()
                        .check(History.of(events), Budget.unlimited())
                        .anomalies())
                .filteredOn(anomaly -> anomaly.summary().startsWith("n1"))
                .hasSize(share == null ? 0 : 1)
                .allMatch(anomaly -> anomaly.summary().contains(share + " of the nodes exited whenever"));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            behind;  +11000 | 0 sfinal * x=1~2 @2 | 0:n2 sfinal * x=2~3 @3
            unknown; 0 sfinal * x=1~2 @2 | 0:n2 sfinal * x=2~3 @3
            """)
    void a_member_that_stays_behind_is_invalid_whichever_is_read_first(String expected, String line) {
        expect(new Convergence(), expected, "nodes n1 n2 | 0 w x 1 @2 | 0:n2 w x 2 @3 | " + line);
    }

    @Test
    void an_element_that_no_read_follows_is_not_known_to_be_kept() {
        expect(new SetCheck(), "unknown", "0 add s/1 | 0 members s/ s/1 | 0 add s/2");
    }

    @ParameterizedTest(name = "{0}: status {1} after {2}")
    @CsvSource(delimiter = ';', textBlock = """
            INVALID; 139; fault f1 pause n1
            INVALID; 134; fault f1 disk-error n2
            INVALID; 139; fault f1 disk-error n1 | healed f1 true | +6000
            UNKNOWN; 134; fault f1 disk-error n1
            VALID;   135; fault f1 disk-error n1
            UNKNOWN; 137; fault f1 partition n1
            """)
    void a_node_that_dies_without_a_word_is_no_pass(Verdict expected, int status, String before) {
        List<Event> events = Notation.events(before + " | node n1 exited");
        ((ObjectNode) events.get(events.size() - 1).value()).put("detail", "unexpected, exit status " + status);

        CheckResult result =
                new NodeLogs(Map.of("n1", () -> Stream.of("serving"))).check(History.of(events), Budget.unlimited());

        assertThat(result.verdict()).isEqualTo(expected);
    }

    @Test
    void a_check_that_could_not_look_is_skipped_and_cannot_carry_a_pass() {
        Map<String, Supplier<Stream<String>>> logs = Map.of("n1", () -> Stream.of("raft: 1 became leader at term 2"));

        Judgement judgement = new Judge(Runnable::run, Duration.ofSeconds(10))
                .judge(Notation.history(LOAD), List.of(new RaftLog(logs)));

        assertThat(judgement.checks()).isEmpty();
        assertThat(judgement.skipped()).extracting(SkippedCheck::check).containsExactly("raft-log");
        assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void the_first_finding_is_the_lost_write_and_not_the_probe_that_reuses_its_revision() {
        History history = Notation.history(
                "nodes n1 | 0 add s/1 @2 | 0 add s/2 @3 | phase recovery | 1 w p/n1 1 @3 | 1 r p/n1 1~3 @3 | 2 final s/ s/1~2 @3");

        Judgement judgement = new Judge(Runnable::run, Duration.ofSeconds(10))
                .judge(history, CheckRegistry.concerning(history, Map.of()));

        assertThat(judgement.reason()).startsWith("set: s/2 is lost");
        assertThat(judgement.checks())
                .filteredOn(check -> check.check().equals("revision"))
                .extracting(CheckResult::verdict)
                .containsExactly(Verdict.INVALID);
    }

    private static CheckResult evidence(String line) {
        return new EnoughEvidence().check(Notation.history(line), Budget.unlimited());
    }

    @Test
    void failed_comparisons_do_not_hide_that_no_cas_swapped() {
        String refused = LOAD + "0 cas r/1 7 !8 1~5 | ";

        assertThat(evidence(refused + "0! cas r/1 1 2 | ".repeat(9)).verdict()).isEqualTo(Verdict.VALID);
        assertThat(evidence(refused + "0! cas r/1 1 2 | ".repeat(10)).reason())
                .isEqualTo("none of 11 cas requests wrote, and 10 ended in an error");
        assertThat(evidence(refused + "0! cas r/1 1 2 | ".repeat(10) + "0 cas r/1 1 2")
                        .verdict())
                .isEqualTo(Verdict.VALID);
    }

    private static String reasonAfterTenErrors(Action request, Action response, String error) {
        Script script = new Script().write(2).ok(1, request, response, 2);
        for (int i = 0; i < 10; i++) {
            script.failed(1, request, error);
        }
        return script.result(new EnoughEvidence()).reason();
    }

    @Test
    void nor_that_no_transaction_of_the_api_wrote_after_its_comparison_held() throws Exception {
        var json = new ObjectMapper();
        var txn = new ApiCall("~/", "Txn", json.readTree("""
                {"compare": [{"key": "~/a"}], "success": [{"request_put": {"key": "~/a"}}], "failure": [{"request_put": {"key": "~/b"}}]}"""));
        ApiCall failed = txn.answered(json.readTree("{\"responses\": [{\"response_put\": {}}]}"));
        ApiCall held = txn.answered(json.readTree("{\"succeeded\": true, \"responses\": [{\"response_put\": {}}]}"));

        assertThat(reasonAfterTenErrors(txn, failed, "no-leader"))
                .contains("none of 11 api-txn requests wrote after a comparison that held");
        assertThat(reasonAfterTenErrors(txn, held, "no-leader")).doesNotContain("none of 11");
        assertThat(reasonAfterTenErrors(txn, failed, "permission-denied")).doesNotContain("none of 11");

        var user = new Credentials("user", "token");
        assertThat(reasonAfterTenErrors(txn.by(user), failed.by(user), "no-leader"))
                .doesNotContain("none of 11");
        Script many = new Script().write(2);
        for (int i = 0; i < 40; i++) {
            many.ok(1, txn.by(user), failed.by(user), 2).failed(1, txn.by(user), "no-leader");
        }
        assertThat(many.result(new EnoughEvidence()).reason()).contains("none of 80 api-txn requests wrote");
    }

    @ParameterizedTest
    @CsvSource({
        "wipe n2, false, UNKNOWN",
        "wipe n2, true, INVALID",
        "kill n2, false, INVALID",
        "wipe n1, false, INVALID"
    })
    void one_node_that_stays_down_is_no_outage_of_the_cluster(String fault, String joins, Verdict expected) {
        List<Event> events = Notation.events("nodes n1 n2 | fault f1 " + fault
                + " | healed f1 true | 0 w p/n1 1 | 0:n2! w p/n2 1 | +70000 | 0:n2! w p/n2 2");
        ((ObjectNode) events.get(0).value()).put("emptyNodesJoin", joins);

        CheckResult result = new RecoveryCheck().check(History.of(events), Budget.unlimited());

        assertThat(result.verdict()).isEqualTo(expected);
        assertThat(result.reason()).startsWith("n2 ");
        assertThat(result.anomalies()).allMatch(anomaly -> anomaly.kind().equals("node-down"));
    }
}

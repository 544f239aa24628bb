package io.minos.checker.finding;

import static io.minos.checker.finding.Script.check;
import static io.minos.checker.finding.Script.kv;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.certificate.HistoryLines;
import io.minos.checker.certificate.StoredCertificate;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.CheckResult.Basis;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.CertificateFile;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.Proof;
import io.minos.verifier.replay.RunCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The classic anomalies. The certificate that proves one at a level must prove nothing at the next stronger level. */
class WeakLevelsTest {
    @TempDir
    Path directory;

    private static Script header(String reads, String isolation, String more) {
        return new Script("'promises':{'reads':'" + reads + "','isolation':'" + isolation
                + "','durable':true,'settleMillis':1000}" + more);
    }

    /** Each transaction is a client and its steps, such as {@code A x?1 y=2}. A read of {@code -} finds nothing. */
    private static Script transactions(String isolation, String text, String more) {
        Script script = header("linearizable", isolation, more);
        List<Runnable> responses = new ArrayList<>();
        for (String transaction : text.split(" \\| ", -1)) {
            String client = Integer.toString(transaction.charAt(0));
            List<String> steps = new ArrayList<>();
            for (String step : transaction.substring(2).replace(" ...", "").split(" ", -1)) {
                steps.add("['%s','t/%c',%s]"
                        .formatted(
                                step.charAt(1) == '?' ? "r" : "w",
                                step.charAt(0),
                                step.endsWith("-") ? "null" : "'" + step.substring(2) + "'"));
            }
            script.line(client, "invoke", "txn", "'ops':" + steps, "");
            responses.add(() -> script.line(client, "ok", "txn", "'ops':" + steps, ""));
            if (transaction.endsWith(" ...")) continue;
            responses.forEach(Runnable::run);
            responses.clear();
        }
        return script;
    }

    /** Each operation is a client and one step. Two other clients then read the last value that was written. */
    private static Script registers(String reads, String text) {
        Script script = header(reads, "strong-session-serializable", "");
        String last = "";
        for (String operation : text.split(" \\| ", -1)) {
            String client = Integer.toString(operation.charAt(0));
            String value = operation.substring(4);
            boolean writes = operation.charAt(3) == '=';
            String request = "'key':'r/x'" + (writes ? ",'value':'" + value + "'" : "");
            script.line(client, "invoke", writes ? "write" : "read", request, "")
                    .line(
                            client,
                            "ok",
                            writes ? "write" : "read",
                            request + (writes ? "" : ",'kv':" + kv("r/x", value)),
                            "");
            last = writes ? value : last;
        }
        return script.sleep(2).read("r/x", last).read("r/x", last);
    }

    private RunCertificate certificate(Script script, String check) throws IOException {
        History history = HistoryReader.read(script.writeTo(directory));
        CheckResult result = check(Script.judge(history), check);

        assertThat(result.basis()).as(result.reason()).contains(Basis.PROVED);
        StoredCertificate.write(history, directory);
        return CertificateFile.read(directory.resolve(CertificateFile.NAME), parse(script));
    }

    private ParsedHistory parse(Script script) {
        return HistoryLines.parse(HistoryReader.read(script.writeTo(directory)));
    }

    private void assertRejected(RunCertificate certificate, Script stronger, String reason) {
        assertThatThrownBy(() -> Proof.verify(parse(stronger), certificate, List.of()))
                .isInstanceOf(Rejection.class)
                .hasMessageContaining(reason);
        assertThat(stronger.judge(directory).verdict()).isEqualTo(Verdict.INVALID);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            A x=1 | B x?1 x=2 ... | C x?1 x=3; read-committed; cursor-stability; loses an update
            A x=1 y=1 ... | B x?- y?1; cursor-stability; prefix; must see one state
            A x=1 | B x?1 x=2 ... | C x?1 x=3; prefix; snapshot-isolation; loses an update
            A x?- y=1 ... | B y?- x=1; strong-snapshot-isolation; serializable; has no snapshots
            A x=1 | A x?- | B x?1; serializable; strong-session-serializable; had completed before
            A x=1 | B x?- | B x?1; strong-session-snapshot-isolation; strong-snapshot-isolation; too old
            """)
    void an_isolation_level_forbids_its_anomaly(String text, String weaker, String stronger, String reason)
            throws IOException {
        assertRejected(
                certificate(transactions(weaker, text, ""), "isolation"), transactions(stronger, text, ""), reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            A x=1 | A x=2 | A x?1; eventual; eventual-reads; read-your-writes; too old
            A x=1 | A x=2 | A x?2 | B x?2 | B x?1; read-your-writes; read-your-writes; sequential; one state
            A x=1 | A x=2 | B x?1; sequential; sequential-reads; linearizable; no step for
            """)
    void a_level_of_reads_forbids_its_anomaly(String text, String weaker, String check, String stronger, String reason)
            throws IOException {
        assertRejected(certificate(registers(weaker, text), check), registers(stronger, text), reason);
    }

    @Test
    void a_certificate_without_the_part_of_a_weaker_level_proves_only_the_rest() throws IOException {
        Script script = transactions("serializable", "A x=1 | B x?1", "")
                .write("r/x", "a")
                .read("r/x", "a");
        RunCertificate whole = certificate(script, "isolation");
        List<CertificateStep> first = whole.steps().stream()
                .takeWhile(step -> !(step instanceof CertificateStep.BeginPart))
                .toList();

        Proof proof = Proof.verify(parse(script), new RunCertificate(whole.history(), whole.claim(), first), List.of());

        assertThat(proof.isWhole()).isFalse();
        assertThat(proof.notCovered()).isEqualTo(Map.of("txn", 2L));
        assertThat(Proof.verify(parse(script), whole, List.of()).notCovered()).isEmpty();
    }

    /** To the checks, the unanswered read makes t/x a key of transactions. The verifier takes it for a register. */
    @Test
    void a_key_whose_workload_is_unclear_costs_the_proof_and_is_no_failure() {
        Judgement judgement = header("sequential", "serializable", "")
                .timeOut("txn", "'ops':[['r','t/x',null]]")
                .write("t/x", "1")
                .write("t/x", "2")
                .read("t/x", "1")
                .write("r/x", "a")
                .read("r/x", "a")
                .judge(directory);

        assertThat(judgement.checks()).noneMatch(CheckResult::crashed);
        assertThat(check(judgement, "sequential-reads").basis()).contains(Basis.DEMONSTRATED);
    }

    @Test
    void a_refusal_that_the_search_omits_has_a_step() throws IOException {
        Script script = transactions(
                        "strong-session-serializable",
                        "A x=1 | B x?1",
                        ",'workloadPrefixes':{'t/':'txn'},'workloads':{'txn':{'keys':'transactions'}}")
                .ok("cas", "'key':'t/x','expect':'0','value':'2'", "'succeeded':false");

        assertThat(Proof.verify(parse(script), certificate(script, "isolation"), List.of())
                        .replayed())
                .isEqualTo(3);
    }

    @Test
    void a_level_without_a_definition_in_the_verifier_is_only_demonstrated() {
        Judgement judgement = transactions("read-atomic", "A x=1 | B x?1", "").judge(directory);

        assertThat(check(judgement, "isolation").basis()).contains(Basis.DEMONSTRATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {",'target':'nats'", ""})
    void a_search_that_gives_up_is_no_pass(String target) {
        History history = HistoryReader.read(
                transactions("serializable", "A x=1 | B x?1", target).writeTo(directory));
        Check givesUp = new Check() {
            @Override
            public String name() {
                return "isolation";
            }

            @Override
            public CheckResult check(History judged, Budget budget) {
                var ruling = new Ruling(name(), "", judged);
                ruling.searchGaveUp("no time");
                return ruling.result("");
            }
        };

        assertThat(new Judge(Runnable::run, Duration.ofMinutes(1))
                        .judge(history, List.of(givesUp))
                        .verdict())
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(check(Script.judge(history), "isolation").verdict()).isEqualTo(Verdict.VALID);
    }
}

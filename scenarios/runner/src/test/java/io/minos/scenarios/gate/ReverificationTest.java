package io.minos.scenarios.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Baseline;
import io.minos.reports.text.RunBacking;
import io.minos.scenarios.run.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gate and a baseline pass a run only as far as its history bears that out. */
class ReverificationTest {
    private static final String WRITE_A = "write 'key':'r/x','value':'a'";
    private static final String WRITE_B = "write 'key':'r/x','value':'b'";
    private static final String READ_A = "read 'key':'r/x' 'kv':{'key':'r/x','value':'a'}";
    private static final String READ_B = "read 'key':'r/x' 'kv':{'key':'r/x','value':'b'}";

    @TempDir
    Path run;

    /** @param operations each its name, its request and optionally its response, separated by blanks */
    private void writeHistory(String... operations) throws IOException {
        List<String> lines = new ArrayList<>(
                List.of(
                        "{'index':0,'time':0,'process':'runner','type':'info','f':'run','value':{'historyVersion':1,'scenario':'s'}}"));
        for (String operation : operations) {
            String[] parts = operation.split(" ", -1);
            for (String type : List.of("invoke", "ok")) {
                lines.add("{'index':%d,'time':%<d000000,'process':'0','type':'%s','f':'%s','value':{%s}}"
                        .formatted(
                                lines.size(),
                                type,
                                parts[0],
                                parts[1] + (type.equals("ok") && parts.length > 2 ? "," + parts[2] : "")));
            }
        }
        Files.writeString(run.resolve("history.jsonl"), String.join("\n", lines).replace('\'', '"') + "\n");
    }

    private Judgement judged(String... operations) throws IOException {
        writeHistory(operations);
        return Run.judge(run, Map.of(), Duration.ofSeconds(30));
    }

    private Judgement atGate() {
        return GateEvidence.in(List.of(run), List.of()).runs().runs().get(0).judgement();
    }

    @Test
    void a_pass_counts_by_its_certificate_and_an_older_one_by_its_history() throws IOException {
        assertThat(judged(WRITE_A, READ_A).verdict()).isEqualTo(Verdict.VALID);
        assertThat(atGate().run()).containsEntry(RunBacking.FACT, RunBacking.CERTIFICATE);

        Files.delete(run.resolve("certificate.jsonl"));
        assertThat(atGate().run()).containsEntry(RunBacking.FACT, RunBacking.HISTORY);
        assertThat(atGate().verdict()).isEqualTo(Verdict.VALID);
        assertThat(run.resolve("certificate.jsonl")).doesNotExist();

        Files.delete(run.resolve("history.jsonl"));
        assertThat(atGate().run()).containsEntry(RunBacking.FACT, RunBacking.RESULT_ALONE);
    }

    @Test
    void a_result_that_its_history_contradicts_does_not_count() throws IOException {
        judged(WRITE_A, WRITE_B, READ_B);
        writeHistory(WRITE_A, WRITE_B, READ_A);

        assertThat(atGate().verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(atGate().reason()).contains("the stored certificate.jsonl proves nothing, because step 3");

        Files.delete(run.resolve("certificate.jsonl"));
        assertThat(atGate().verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_result_does_not_count_by_the_proof_of_another_run() throws IOException {
        judged(WRITE_A, READ_A);
        Path result = run.resolve("result.json");
        Files.writeString(result, Files.readString(result).replaceFirst("\"scenario\"", "\"seed\":7,\"scenario\""));

        assertThat(atGate().verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(atGate().reason()).contains("of different runs, because they differ in seed");
    }

    @Test
    void a_baseline_of_stale_reads_accepts_the_balances_of_an_earlier_state_and_no_others() throws IOException {
        var baseline = new Baseline(
                "baseline.yaml",
                "2027-01-01",
                List.of(new Baseline.Accepted("stale-read", "", List.of("stale-read in read"), "lag", "")));
        String balances =
                "balances 'accounts':['b/0','b/1'] 'balances':[{'account':'b/0','balance':%d},{'account':'b/1','balance':%d}]";
        List<Verdict> verdicts = new ArrayList<>();
        for (int shown : List.of(4, 1)) {
            List<String> operations = new ArrayList<>(
                    List.of(WRITE_A, WRITE_B, READ_A, READ_B, "open-accounts 'accounts':['b/0','b/1'],'balance':5"));
            for (int round = 0; round < 6; round++) {
                operations.addAll(List.of(
                        "transfer 'from':'b/0','to':'b/1','amount':1 'succeeded':true",
                        balances.formatted(4, 6),
                        "transfer 'from':'b/1','to':'b/0','amount':1 'succeeded':true",
                        balances.formatted(5, 5)));
            }
            operations.addAll(List.of(balances.formatted(shown, 10 - shown), balances.formatted(5, 5)));
            verdicts.add(baseline.verdict(judged(operations.toArray(String[]::new))));
        }

        assertThat(verdicts).containsExactly(Verdict.VALID, Verdict.INVALID);
    }
}

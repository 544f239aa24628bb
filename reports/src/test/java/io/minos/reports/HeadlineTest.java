package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.Counts;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadlineTest {
    @Test
    void valid_says_under_how_many_faults() {
        assertThat(line(Verdict.VALID, 5, 5)).isEqualTo("VALID: Every checked guarantee held under 5 faults, each with evidence that it took effect.");
        assertThat(line(Verdict.VALID, 1, 1)).isEqualTo("VALID: Every checked guarantee held under 1 fault, with evidence that it took effect.");
        assertThat(line(Verdict.VALID, 0, 0)).isEqualTo("VALID: Every checked guarantee held; no fault was injected.");
    }

    @Test
    void valid_does_not_hide_a_fault_that_had_no_effect() {
        assertThat(line(Verdict.VALID, 5, 4)).isEqualTo("VALID: Every checked guarantee held, but only 4 of 5 faults took effect.");
    }

    @Test
    void valid_names_the_checks_whose_search_gave_up() {
        var bank = new CheckResult("bank", "", Verdict.VALID, "", List.of(), 0, Map.of("search", "no time"), 1);

        assertThat(line(Verdict.VALID, 2, 2, bank)).endsWith(" The search gave up in bank, so this pass is no proof.");
    }

    @Test
    void valid_counts_the_crashes_that_were_excused() {
        CheckResult logs = new CheckResult("node-logs", "", Verdict.VALID, "", List.of(), 0, Map.of("excused", List.of("n1 at 3 s", "n2 at 9 s")), 1);

        assertThat(line(Verdict.VALID, 2, 2, logs)).endsWith(" 2 crashes of nodes are excused by the faults that caused them (see node-logs).");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "durable":true,"except":["kill"] | These guarantees excuse 1 violation.
            "durable":false                  | The store lost at least 1 write during faults
            """)
    void valid_counts_the_violations_that_it_excuses(String weaker, String sentence, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("history.jsonl"), """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1,"promises":{\
                "reads":"linearizable","isolation":"strict-serializable","settleMillis":1000,%s}}}
                {"index":1,"time":1,"process":"0","type":"invoke","f":"counter-add","value":{"key":"c","delta":2}}
                {"index":2,"time":2,"process":"0","type":"ok","f":"counter-add","value":{"key":"c","delta":2}}
                {"index":3,"time":3,"process":"nemesis","type":"info","f":"fault-inject","value":{"id":"f1",\
                "kind":"kill","target":["n1"]}}
                {"index":4,"time":4,"process":"0","type":"invoke","f":"counter-read","value":{"key":"c"}}
                {"index":5,"time":5,"process":"0","type":"ok","f":"counter-read","value":{"key":"c","value":0}}
                {"index":6,"time":6,"process":"0","type":"invoke","f":"counter-read","value":{"key":"c"}}
                {"index":7,"time":7,"process":"0","type":"ok","f":"counter-read","value":{"key":"c","value":0}}
                """.formatted(weaker));
        Judgement judged = new Judge(Runnable::run, Duration.ofMinutes(1))
                .judgeRun(HistoryReader.read(file), CheckContext.NONE);

        // So short a history lacks the evidence for a pass.
        assertThat(Headline.of(new Judgement(1, Verdict.VALID, "", judged.run(), judged.checks(), judged.faults(),
                judged.availability(), judged.counts())).line()).contains(sentence);
    }

    @Test
    void invalid_names_what_was_broken() {
        assertThat(line(Verdict.INVALID, 0, 0, check("set", Verdict.INVALID), check("watch", Verdict.VALID))).isEqualTo("INVALID: The store violated a guarantee, set: because of set.");
        assertThat(line(Verdict.INVALID, 0, 0, check("set", Verdict.INVALID), check("watch", Verdict.INVALID), check("lock", Verdict.UNKNOWN))).isEqualTo("INVALID: The store violated 2 of 3 guarantees: set, watch.");
        assertThat(line(Verdict.INVALID, 0, 0)).isEqualTo("INVALID: The store violated a guarantee: the reason.");
    }

    @Test
    void a_missed_limit_is_not_called_a_violated_guarantee() {
        var missed = new CheckResult("availability", "", Verdict.INVALID, "",
                List.of(new Anomaly("errors", "9 of 20 requests failed.", null, List.of(), List.of())), 1, Map.of(), 1);

        assertThat(line(Verdict.INVALID, 0, 0, missed)).isEqualTo("INVALID: 9 of 20 requests failed. The store missed its service limits.");
        assertThat(line(Verdict.INVALID, 0, 0, missed, check("set", Verdict.INVALID)))
                .endsWith("The store violated a guarantee, set: because of set. It also missed its service limits.");
    }

    @Test
    void unknown_gives_the_reason_and_is_no_pass() {
        assertThat(line(Verdict.UNKNOWN, 1, 0)).isEqualTo("UNKNOWN: No violation was found, but there is not enough evidence for a pass: the reason.");
    }

    private static CheckResult check(String name, Verdict verdict) {
        return new CheckResult(name, "promise", verdict, "because of " + name, List.of(), 0, Map.of(), 1);
    }

    private static String line(Verdict verdict, int faults, int effective, CheckResult... checks) {
        List<FaultRecord> records = IntStream.range(0, faults).mapToObj(i -> new FaultRecord("f" + i, "kill", List.of("n1"), Map.of(), 0, 1L, i < effective, List.of())).toList();
        return Headline.of(new Judgement(1, verdict, "the reason", Map.of("scenario", "s"), List.of(checks), records, new Availability(List.of(), List.of(), List.of()), new Counts(0, 0, 0, 0, Map.of()))).line();
    }
}

package io.minos.reports.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaselineTest {

    private static final Baseline EMPTY = new Baseline("b.yaml", "2030-01-01", List.of());
    private static final Baseline LOSS = accepting(loss(), "2030-01-01");

    @TempDir
    Path directory;

    private static Violating loss() {
        return new Violating().at(12, "set/lost", "linearizable-register/nonlinearizable");
    }

    private static Baseline accepting(Violating run, String until) {
        return new Baseline("b.yaml", "2030-01-01", EMPTY.missing(RunFindings.of(run.run()), "<b>why", until));
    }

    private static Triage triage(Baseline baseline, Violating run) {
        return Triage.of(baseline.recordIn(run.run()));
    }

    @Test
    void only_a_new_finding_gives_exit_code_1() {
        assertThat(Baseline.NONE.exitCode(loss().run())).isEqualTo(1);
        assertThat(EMPTY.exitCode(loss().run())).isEqualTo(1);
        assertThat(LOSS.exitCode(loss().run())).isZero();
        assertThat(LOSS.exitCode(loss().undecided().run())).isEqualTo(2);
        assertThat(LOSS.exitCode(loss().on("another store"))).isEqualTo(1);
    }

    @Test
    void an_accepted_bug_hides_no_consequence_that_its_entry_lacks() {
        Violating run = loss().at(14, "watch/reliable");

        assertThat(triage(LOSS, run).sentence()).isEqualTo("1 new, 1 known. New: lost-watch-event. Known: lost-write.");
        assertThat(LOSS.exitCode(run.run())).isEqualTo(1);
        assertThat(LOSS.missing(RunFindings.of(run.run()), "too", ""))
                .containsExactly(
                        new Baseline.Accepted("lost-write", "toy", List.of("lost-watch-event"), "too", "2030-01-01"));
    }

    private static Violating crash(String file) {
        return new Violating().crashing("n1", "unexpected EOF", file);
    }

    @Test
    void a_crash_for_another_file_is_another_finding() {
        assertThat(crash("wal")
                        .crashing("n2", "unexpected EOF", "")
                        .crashing("n3", "unexpected EOF", "index")
                        .ids())
                .containsExactly(
                        "crash: unexpected EOF, with data lost from wal",
                        "crash: unexpected EOF, with data lost from index");
        assertThat(accepting(crash("wal"), "").exitCode(crash("wal").run())).isZero();
        assertThat(accepting(crash("wal"), "").exitCode(crash("index").run())).isEqualTo(1);
    }

    @Test
    void a_crash_without_a_file_stands_for_any_file() {
        assertThat(accepting(crash(""), "").exitCode(crash("index").run())).isZero();
        assertThat(accepting(crash("index"), "").exitCode(crash("").run())).isZero();
        assertThat(Triage.of(
                                Map.of(
                                        "1",
                                        RunFindings.of(crash("").run()),
                                        "2",
                                        RunFindings.of(crash("wal").run())),
                                Baseline.NONE)
                        .fresh())
                .singleElement()
                .satisfies(item -> assertThat(item.runs()).containsExactlyInAnyOrder("1", "2"));
    }

    @Test
    void a_symptom_that_needed_a_fault_is_new_without_one() {
        Violating early = loss().at(2, "linearizable-register/nonlinearizable");

        assertThat(triage(LOSS, early).sentence()).contains("New: linearizability-violation without a fault.");
        assertThat(accepting(early, "").exitCode(loss().run())).isZero();
    }

    @Test
    void a_bug_of_the_profile_is_known_until_a_baseline_decides() {
        Violating run = new Violating().like("bug 1", 2, "watch/progress-before-start");

        assertThat(triage(Baseline.NONE, run).counts()).isEqualTo("0 new, 1 known");
        assertThat(triage(LOSS, run).counts()).isEqualTo("1 new, 0 known");
        assertThat(triage(LOSS, run).notes()).singleElement().asString().contains("did not occur: lost-write");
    }

    @Test
    void an_accepted_finding_stays_accepted_when_a_profile_learns_its_bug() {
        var baseline = new Baseline(
                "b",
                "",
                Baseline.NONE.missing(
                        RunFindings.of(new Violating().at(12, "watch/unique").run()), "why", ""));

        assertThat(triage(baseline, new Violating().like("bug 1", 12, "watch/unique"))
                        .counts())
                .isEqualTo("0 new, 1 known");
        assertThat(triage(baseline, new Violating().like("bug 1", 2, "watch/unique"))
                        .counts())
                .as("it was accepted only after a fault")
                .isEqualTo("1 new, 0 known");
    }

    @Test
    void the_headline_is_of_the_cause_and_not_of_a_consequence() {
        Judgement run = new Violating()
                .at(12, "api/wrong-kvs", "revision/applied-twice")
                .run();

        assertThat(Headline.of(run).sentence()).startsWith("Duplicate write");
    }

    @Test
    void an_entry_expires_after_its_last_day() {
        Baseline expired = accepting(loss(), "2029-12-31");

        assertThat(expired.exitCode(loss().run())).isEqualTo(1);
        assertThat(triage(expired, loss()).notes()).singleElement().asString().contains("expired on 2029-12-31");
    }

    @Test
    void reports_lead_with_the_new_finding_and_keep_the_verdict() throws Exception {
        Reports.Files files = Reports.write(
                directory, LOSS.recordIn(loss().at(20, "auth/unauthorized").run()));

        assertThat(Files.readString(files.summary()))
                .startsWith("# INVALID\n\n**1 new, 1 known**\n\n- `auth/unauth")
                .contains("**Unauthorized access")
                .doesNotContain("<b>why");
        assertThat(Files.readString(files.html()))
                .contains("1 new, 1 known", "<summary>1 known finding")
                .doesNotContain("<b>why");
        assertThat(Files.readString(files.junit())).contains("failures=\"1\"");

        Reports.restate(directory, LOSS.recordIn(loss().run()), Map.of());

        assertThat(Files.readString(files.junit())).contains("failures=\"0\"", "errors=\"0\"");
        assertThat(Files.readString(files.html())).contains("Nothing is new");
        assertThat(JudgementFile.read(files.result()).verdict()).isEqualTo(Verdict.INVALID);
        assertThat(Baseline.recordedIn(JudgementFile.read(files.result()))).isEqualTo(LOSS);
    }
}

package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Experiment.Abort;
import io.minos.checker.verdict.Experiment.BlastRadius;
import io.minos.checker.verdict.Experiment.Driver;
import io.minos.checker.verdict.Experiment.Hypothesis;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentReportTest {
    private static final Hypothesis STATED = new Hypothesis(
            "writes go on within 5 s", Verdict.VALID, "writesAgain took 1200 ms at most, and may take 5000 ms");

    @TempDir
    Path directory;

    private static Judgement judgement(Verdict verdict, String reason, Experiment experiment) {
        Judgement sample = SampleRuns.empty();
        return new Judgement(
                1,
                verdict,
                reason,
                Map.of("hypothesis", STATED.text()),
                List.of(),
                List.of(),
                sample.availability(),
                sample.counts(),
                List.of(),
                experiment);
    }

    @Test
    void the_hypothesis_stands_beside_the_verdict_in_every_report() throws Exception {
        Judgement judgement = judgement(
                Verdict.VALID,
                "",
                new Experiment(
                        STATED, null, new BlastRadius(1, 3, 20, 100), new Driver(200, 95, 0.97, 0, 0.4, 2, 0.5)));
        Reports.write(directory, judgement);
        String page = Files.readString(directory.resolve(Reports.HTML));

        assertThat(page)
                .containsOnlyOnce(STATED.text())
                .contains(
                        "✓ held",
                        STATED.why(),
                        "At most 1 of 3 nodes was under faults at a time",
                        "The store was the bottleneck");
        assertThat(page.indexOf(STATED.text())).isLessThan(page.indexOf("</header>"));
        assertThat(Files.readString(directory.resolve(Reports.SUMMARY)))
                .containsOnlyOnce(STATED.text())
                .contains("it held: writesAgain took 1200 ms", "The store was the bottleneck");
        assertThat(Files.readString(directory.resolve(Reports.JUNIT)))
                .contains("<testcase name=\"writes go on within 5 s\" classname=\"minos.run.experiment\"");
    }

    @Test
    void a_run_that_was_aborted_says_so_first() {
        Abort abort = new Abort(12_300_000_000L, "no operation had succeeded for 20s");

        Judgement undecided = judgement(Verdict.UNKNOWN, abort.sentence(), new Experiment(null, abort, null, null));
        assertThat(Headline.of(undecided).line())
                .isEqualTo("UNKNOWN: The run was aborted after 12.3 s: no operation had succeeded for 20s.");
        assertThat(Summary.markdown(undecided)).containsOnlyOnce("The run was aborted");
        assertThat(Summary.markdown(
                        judgement(Verdict.INVALID, "a read was stale", new Experiment(null, abort, null, null))))
                .containsOnlyOnce("The run was aborted");
    }
}

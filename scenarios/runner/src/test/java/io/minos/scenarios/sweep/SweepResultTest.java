package io.minos.scenarios.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Baseline;
import io.minos.reports.text.SweepTally;
import io.minos.scenarios.scenario.section.SweepAim;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepResultTest {
    private final SweepResult result =
            new SweepResult("minos sweep", List.of("a", "b"), List.of(), List.of(), Baseline.NONE);

    @TempDir
    private Path directory;

    private static Judgement judged(Verdict verdict) {
        var check = new CheckResult("watch", "In order.", verdict, "a reason", List.of(), 0, Map.of(), 1);
        return new Judgement(
                Judgement.FORMAT_VERSION,
                verdict,
                "a reason",
                Map.of(),
                List.of(check),
                List.of(),
                new Judgement.Availability(List.of(), List.of(), List.of()),
                new Judgement.Counts(1, 1, 0, 0, Map.of()));
    }

    private void add(Verdict verdict) {
        SweepAim aim = SweepAim.ofRun(
                        Map.of("crashPoint", Map.of("point", "after the sync of wal", "state", "everything")))
                .orElseThrow();
        result.add(
                new ClusterCrash(aim, "after n1's sync of wal", 0, List.of(), Map.of(), Optional.empty()),
                judged(verdict),
                Optional.empty(),
                "states/" + (result.size() + 1));
    }

    @Test
    void only_a_finished_sweep_without_a_violation_is_green_in_ci() {
        add(Verdict.VALID);
        result.summarize(directory, false, Assertions::fail);
        assertThat(directory.resolve("junit.xml")).content().contains("errors=\"1\"", "The sweep did not finish.");

        result.summarize(directory, true, Assertions::fail);
        assertThat(directory.resolve("junit.xml")).content().contains("tests=\"1\" errors=\"0\"", "failures=\"0\"");
        assertThat(directory.resolve("summary.md")).content().startsWith("# VALID");

        add(Verdict.INVALID);
        add(Verdict.INVALID);
        result.summarize(directory, true, Assertions::fail);
        assertThat(directory.resolve("junit.xml")).content().contains("tests=\"2\"", "failures=\"2\"");
        assertThat(directory.resolve("summary.md")).content().startsWith("# INVALID");
    }

    @Test
    void the_run_that_stands_for_a_sweep_counts_its_states() {
        add(Verdict.VALID);
        add(Verdict.VALID);
        add(Verdict.UNKNOWN);

        assertThat(SweepTally.in(result.addedTo(judged(Verdict.VALID)))).isEqualTo(new SweepTally(3, 2, 0, 1, 0, 2));
    }
}

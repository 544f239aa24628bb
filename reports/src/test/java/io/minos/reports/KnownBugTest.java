package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownBugTest {
    private static final KnownBug BUG = new KnownBug(
            "etcd issue 20221",
            "a watch is told of the past",
            List.of("3.4.38", "3.5.22"),
            "https://github.com/etcd-io/etcd/issues/20221");

    @TempDir
    Path directory;

    @Test
    void every_report_says_which_known_bug_an_anomaly_looks_like_and_where_it_was_mended() throws Exception {
        Reports.Files files = Reports.write(
                directory,
                judgement(new Anomaly("bookmarkable", "Progress said revision 4.", null, List.of(), List.of())
                        .like(BUG)));

        for (Path file : List.of(files.html(), files.summary(), files.junit(), files.result())) {
            assertThat(Files.readString(file))
                    .as(file.getFileName().toString())
                    .contains("etcd issue 20221", "3.5.22", BUG.link());
        }
    }

    @Test
    void nothing_is_said_of_an_anomaly_that_looks_like_none() throws Exception {
        Reports.Files files = Reports.write(
                directory,
                judgement(new Anomaly("bookmarkable", "Progress said revision 4.", null, List.of(), List.of())));

        for (Path file : List.of(files.html(), files.summary(), files.junit(), files.result())) {
            assertThat(Files.readString(file)).as(file.getFileName().toString()).doesNotContain("looks", "known bug");
        }
    }

    private static Judgement judgement(Anomaly anomaly) {
        Judgement sample = SampleRuns.empty();
        CheckResult watch = new CheckResult(
                "watch", "a promise", Verdict.INVALID, anomaly.summary(), List.of(anomaly), 1, Map.of(), 1);
        return new Judgement(
                1,
                Verdict.INVALID,
                anomaly.summary(),
                sample.run(),
                List.of(watch),
                sample.faults(),
                sample.availability(),
                sample.counts());
    }
}

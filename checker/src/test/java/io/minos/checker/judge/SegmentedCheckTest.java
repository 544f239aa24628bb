package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SegmentedCheckTest {

    @Test
    void a_long_run_is_proved_only_if_every_segment_is_and_keeps_the_lost_writes_of_all() {
        CheckResult proved = passed(Map.of(
                Ruling.PASSED, Ruling.PROVED, Ruling.LOST_WRITE_COUNT, 2, Ruling.LOST_WRITES, List.of("#4", "#6")));
        var check = new SegmentedCheck(proved);
        check.add(1, proved);
        assertThat(check.result().proved()).isTrue();

        check.add(2, passed(Map.of()));
        check.add(3, proved);

        assertThat(check.result().passed()).isEqualTo(Ruling.NO_ANOMALY_FOUND);
        assertThat(check.result().lostWriteCount()).isEqualTo(4);
        assertThat(check.result().lostWrites())
                .containsExactly("segment 1: #4", "segment 1: #6", "segment 3: #4", "segment 3: #6");
    }

    private static CheckResult passed(Map<String, Object> facts) {
        return new CheckResult("set", "", Verdict.VALID, "", List.of(), 0, facts, 0);
    }

    @Test
    void each_excuse_of_a_long_run_names_its_segment() {
        CheckResult excused = new CheckResult(
                "node-logs",
                "",
                Verdict.VALID,
                "",
                List.of(),
                0,
                Map.of(Excuse.FACT, List.of(Map.of("fault", "f1"), "not an excuse")),
                0);
        var check = new SegmentedCheck(excused);

        check.add(1, excused);
        check.add(2, excused);

        assertThat(check.result().facts())
                .containsEntry(
                        Excuse.FACT, List.of(Map.of("fault", "f1", "segment", 1), Map.of("fault", "f1", "segment", 2)));
    }
}

package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.internal.excuse.Excuse;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SegmentedCheckTest {

    @Test
    void each_excuse_of_a_long_run_names_its_segment() {
        CheckResult excused = new CheckResult("node-logs", "", Verdict.VALID, "", List.of(), 0,
                Map.of(Excuse.FACT, List.of(Map.of("fault", "f1"), "not an excuse")), 0);
        var check = new SegmentedCheck(excused);

        check.add(1, excused);
        check.add(2, excused);

        assertThat(check.result().facts()).containsEntry(Excuse.FACT,
                List.of(Map.of("fault", "f1", "segment", 1), Map.of("fault", "f1", "segment", 2)));
    }
}

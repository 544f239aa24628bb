package io.minos.checker.linear.direct;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Histories that a search of all orders could not decide, within a number of steps that is linear in their length. */
class LongHistoriesTest {
    private static final int OPERATIONS = 2_500;

    @TempDir
    Path directory;

    static List<String> workloads() {
        return LongHistories.WORKLOADS;
    }

    private CheckResult judged(String workload, boolean faulty) throws IOException {
        Path file = Files.writeString(directory.resolve("history.edn"), LongHistories.of(workload, OPERATIONS, faulty));
        ModelSpec spec = new ModelSpec(
                workload.replaceAll("\\+.*", ""),
                null,
                List.of(),
                NamedCheck.Terms.NONE,
                Recording.Keys.AUTO,
                Set.of("cas", "acquire"));
        Recording prepared = spec.prepare(HistoryFile.read(file, null));
        return spec.check(prepared).check(prepared.history(), Budget.ofSteps(20_000L * OPERATIONS, 1 << 24));
    }

    @ParameterizedTest
    @MethodSource("workloads")
    @Tag("long")
    void a_correct_object_passes_and_one_wrong_response_is_explained_in_a_few_operations(String workload)
            throws IOException {
        CheckResult correct = judged(workload, false);
        assertThat(correct.verdict()).as(correct.reason()).isEqualTo(Verdict.VALID);
        CheckResult faulty = judged(workload, true);
        assertThat(faulty.verdict()).as(faulty.reason()).isEqualTo(Verdict.INVALID);
        assertThat(faulty.anomalies().get(0).operations()).as(faulty.reason()).hasSizeBetween(1, 8);
    }
}

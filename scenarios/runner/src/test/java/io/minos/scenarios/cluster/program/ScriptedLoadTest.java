package io.minos.scenarios.cluster.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.shape.Shapes;
import io.minos.scenarios.cluster.program.InMemoryAdapter.Bug;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Well-behaved clients miss each of these bugs, and the scripts of one shape find it. */
class ScriptedLoadTest {
    @ParameterizedTest
    @CsvSource({
        "ANYONE_UNLOCKS, lock, lock-moves, not-held",
        "CONFIRMS_ANY_UNLOCK, lock, lock-moves, foreign-unlock",
        "FREES_ONE_LOCK, lock, lock-moves, wrong-refusal",
        "CASELESS_LOCKS, lock, lock-moves similar-keys, wrong-refusal",
        "REVOKES_TWICE, lease, ended-leases, used-after-end",
        "REVOKES_TWICE, lock, ended-leases, used-after-end",
        "LOCKS_AFTER_END, lock, ended-leases, used-after-end",
        "INT_SECONDS, lease, long-leases, gone",
        "INT_MILLIS, lock, long-leases, gone",
        "ASCII_PREFIXES, register watch, prefixes unicode-keys, live",
        "ASCII_PREFIXES, lease, prefixes unicode-keys, gone",
        "CUTS_PREFIXES, register watch, prefixes 64B-keys, filter"
    })
    void only_its_shape_finds_a_bug(Bug bug, String kinds, String shapes, String anomaly) {
        assertThat(results(run(kinds, "3s", bug, 1)))
                .flatMap(CheckResult::anomalies)
                .isEmpty();
        assertThat(results(run(kinds, "3s", bug, 1).withScripts(Shapes.of(List.of(shapes.split(" ", -1))))))
                .flatMap(CheckResult::anomalies)
                .extracting(Anomaly::kind)
                .contains(anomaly);
    }

    @ParameterizedTest
    @CsvSource({"register lock, 1", "lease, 2", "register lease lock watch, 3"})
    void a_correct_store_is_valid_although_requests_time_out(String kinds, long seed) {
        assertThat(results(run(kinds, "15s", Bug.NONE, seed)
                        .withScripts(Shapes.ALL)
                        .withTimeouts()))
                .allSatisfy(result ->
                        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.VALID));
    }

    @Test
    void no_key_exceeds_the_declared_size() {
        History history = run("register lease lock watch", "8s", Bug.NONE, 1)
                .withScripts(new Shapes(Shapes.ALL.kinds(), 0, Shapes.BYTES_MIN))
                .play(Guarantees.UNSTATED);

        assertThat(history.operations())
                .allSatisfy(
                        operation -> assertThat(operation.action().firstKey().getBytes(StandardCharsets.UTF_8))
                                .hasSizeLessThanOrEqualTo(Shapes.BYTES_MIN));
    }

    private static InMemoryRun run(String kinds, String duration, Bug bug, long seed) {
        return new InMemoryRun(
                "duration: " + duration + "\nworkloads: [{kind: " + kinds.replace(" ", "}, {kind: ") + "}]", bug, seed);
    }

    private static List<CheckResult> results(InMemoryRun run) {
        History history = run.play(Guarantees.UNSTATED);
        return CheckSelection.forRun(history, CheckContext.NONE).checks().stream()
                .filter(check -> !check.name().equals("recovery"))
                .map(check -> check.check(history, Budget.unlimited()))
                .toList();
    }
}
